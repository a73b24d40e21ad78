/** The file in which a data directory records how its member was last run. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RaftError } from '@raft/base';
import type { MemberSettings } from '../member/sources.js';
import type { Profile } from './profile.js';

export const recordFileOf = (dir: string): string => join(dir, 'member.json');

/**
 * Reads the settings with which the directory's member last ran. Undefined if the file is invalid or missing, as in a
 * directory that is new, restored, or written by an earlier release.
 */
export function readRecord(dir: string): Profile | undefined {
  try {
    const record: Profile = JSON.parse(readFileSync(recordFileOf(dir), 'utf8'));
    return Array.isArray(record.ports) && typeof record.addresses === 'object' ? record : undefined;
  } catch {
    return undefined;
  }
}

/** Throws if this process could not run the member, because it lacks one of the cluster's state machines. */
export function checkMachines(
  { dir, machines = [] }: Pick<MemberSettings, 'dir' | 'machines'>,
  nextStep = 'Give it in the option machines',
): void {
  const missing = readRecord(dir)?.neededMachines?.find((name) => !machines.includes(name));
  if (missing === undefined) return;
  throw rejection(dir, `runs the state machine '${missing}', but this process does not have it`, nextStep);
}

export function rejection(dir: string, conflict: string, nextStep: string): RaftError {
  return new RaftError('RAFT_INVALID_CONFIG', `the member in ${dir} ${conflict}. Nothing was changed. ${nextStep}`);
}
