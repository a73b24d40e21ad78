import { type CallOptions, type RaftError, TimeoutError } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import { majority } from '../../consensus/state/quorum.js';
import { notLeader } from '../loop/error-factories.js';
import { silenceOf } from '../loop/failure-detector.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { stalledVoters, unreachableVoters } from './rejections.js';

export type WriteCheckParts = ContextWith<'driver' | 'conditions'>;

/** Appends a no-op on the leader, and returns its index. */
export function appendTestEntry({ replica, driver }: WriteCheckParts): number {
  const index = replica.log.lastIndex + 1;
  driver.input(() => replica.appendNoop(driver.time()));
  return index;
}

/**
 * Resolves once a majority of `voters` has stored a new entry. Every change of voters begins with this, because a
 * member with a hung disk still responds to heartbeats, and a change that needs it can be neither completed nor undone.
 * For example, if b of a, b and c hangs, the removal of c would stop the two healthy members.
 *
 * `testIndex` names an entry that was just appended, which saves a sync. The result is the index that was used.
 */
export async function checkVotersWrite(
  parts: WriteCheckParts,
  voters: readonly string[],
  timeoutMs: number,
  call?: CallOptions,
  testIndex?: number,
): Promise<number> {
  const { replica, conditions, options, clock } = parts;
  const { leadership } = replica;
  const mayFail = voters.length - majority(voters.length);
  const silent = (): string[] =>
    voters.filter((id) => (silenceOf(replica, id, clock.now()) ?? 0) > options.electionTimeoutMaxMs);
  if (silent().length > mayFail) throw unreachableVoters(silent());
  const index = testIndex ?? appendTestEntry(parts);
  const lagging = (): string[] => voters.filter((id) => storedIndex(replica, id) < index);
  const began = clock.now();
  const stalled = (): RaftError => stalledVoters(lagging(), clock.now() - began);
  // Allow the time of two disk writes, because the entry may have to wait for a write that is already in flight.
  const patienceMs = 2 * Math.max(options.diskStallTimeoutMs, options.electionTimeoutMaxMs);
  let last = { mark: -1, at: began };
  const check = (): boolean => {
    if (leadership === null || replica.leadership !== leadership) throw notLeader(replica);
    // If the transfer succeeds, the caller repeats its request at the next leader.
    if (leadership.isTransferring) return false;
    if (lagging().length <= mayFail) return true;
    if (silent().length > mayFail) throw unreachableVoters(silent());
    // Keep waiting while a lagging voter makes progress through a backlog or a snapshot. `mark` changes whenever one
    // does.
    let mark = 0;
    for (const id of lagging()) mark += storedIndex(replica, id) + (leadership.progress.get(id)?.snapshotOffset ?? 0);
    if (mark !== last.mark) last = { mark, at: clock.now() };
    if (clock.now() - last.at >= patienceMs) throw stalled();
    return false;
  };
  const late = (): RaftError => {
    if (lagging().length > mayFail && clock.now() - last.at >= options.diskStallTimeoutMs) return stalled();
    const awaited =
      lagging().length > mayFail ? `${lagging().join(', ')} to store an entry` : 'a transfer of leadership';
    return new TimeoutError(`timed out waiting for ${awaited}; nothing was changed`, { retryable: true });
  };
  await conditions.until(check, late, timeoutMs, call);
  return index;
}

/** The end of a member's durable log, as far as the leader knows. */
export function storedIndex(replica: Replica, id: string): number {
  return id === replica.id ? replica.writes.durableIndex : (replica.leadership?.progress.get(id)?.match ?? 0);
}
