import { createHash } from 'node:crypto';
import { RaftError } from '../../contracts/errors.js';
import type { CommandNeeds } from '../../contracts/machine-hooks.js';
import type { NodeOptions } from '../context/context.js';
import { checkCommand } from './commands.js';

/** Longer than a client repeats a call by default. A starved CPU may have recovered after it. */
const rememberMs = 60_000;

interface Rejected {
  readonly bytes: number;
  readonly hash: string;
  readonly until: number;
  readonly error: RaftError;
}

/** The commands that each node has rejected lately, by its options. */
const rejectedBy = new WeakMap<object, readonly Rejected[]>();

const hashOf = (data: Uint8Array): string => createHash('sha256').update(data).digest('base64');

/**
 * Like `checkCommand`, but rejects a command whose check blocks the event loop for an election timeout, and so can depose
 * the leader. A slow check is run again, because the process may only have been paused during it. The rejection is
 * remembered, because a client leaves a blocked member before it has the answer, and comes back with the same command.
 */
export function timedCheck<C>(command: C, data: Uint8Array, options: NodeOptions<C>): number | CommandNeeds {
  const { clock, electionTimeoutMinMs } = options;
  let now = clock.now();
  const rejected = rejectedBy.get(options);
  const same = rejected?.find(
    ({ bytes, hash, until }) => now < until && bytes === data.length && hash === hashOf(data),
  );
  if (same !== undefined) throw same.error;
  let ms = 0;
  for (let attempt = 0; attempt < 2; attempt++) {
    const needs = outcomeOfCheck(command, data, options);
    ms = clock.now() - now;
    now += ms;
    if (ms >= electionTimeoutMinMs) continue;
    if (needs instanceof RaftError) throw needs;
    return needs;
  }
  const error = new RaftError(
    'RAFT_LIMIT_EXCEEDED',
    `checking the command blocked this member for ${Math.round(ms)} ms, and the election timeout is ` +
      `${electionTimeoutMinMs} ms. Send a smaller command, or make the state machine's validate() faster`,
  );
  const newest = { bytes: data.length, hash: hashOf(data), until: now + rememberMs, error };
  rejectedBy.set(options, [...(rejected ?? []).filter(({ until }) => now < until), newest]);
  throw error;
}

/** A check that fails in the end has blocked the member all the same. */
function outcomeOfCheck<C>(command: C, data: Uint8Array, options: NodeOptions<C>): number | CommandNeeds | RaftError {
  try {
    return checkCommand(command, data, options);
  } catch (error) {
    return RaftError.from(error);
  }
}
