import { createHash } from 'node:crypto';
import { RaftError } from '@raft/base';
import type { CommandNeeds } from '@raft/base/internal';
import type { NodeOptions } from '../context/context.js';
import { acceptsEveryCommand, checkCommand } from './commands.js';

/** Longer than a client repeats a call by default. A starved CPU may have recovered after it. */
const rememberMs = 60_000;

interface Rejected {
  readonly bytes: number;
  readonly hash: string;
  readonly until: number;
  readonly error: unknown;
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
  // Spares two readings of the clock.
  if (acceptsEveryCommand(options)) return 1;
  const { clock, electionTimeoutMinMs } = options;
  const startedAt = clock.now();
  const same = rejectedBy.get(options)?.find(({ bytes, hash, until }) => {
    return startedAt < until && bytes === data.length && hash === hashOf(data);
  });
  if (same !== undefined) throw same.error;
  try {
    const needs = checkCommand(command, data, options);
    const checkedAt = clock.now();
    if (checkedAt - startedAt < electionTimeoutMinMs) return needs;
    checkCommand(command, data, options);
    const ms = Math.round(clock.now() - checkedAt);
    if (ms < electionTimeoutMinMs) return needs;
    throw new RaftError(
      'RAFT_LIMIT_EXCEEDED',
      `checking the command blocked this member for ${ms} ms, and the election timeout is ` +
        `${electionTimeoutMinMs} ms. Send a smaller command, or make the state machine's check faster`,
    );
  } catch (error) {
    // An invalid command may have blocked the member too.
    if (clock.now() - startedAt >= electionTimeoutMinMs) remember(data, error, options);
    throw error;
  }
}

function remember(data: Uint8Array, error: unknown, options: Pick<NodeOptions, 'clock'>): void {
  const now = options.clock.now();
  const recent = (rejectedBy.get(options) ?? []).filter(({ until }) => now < until);
  rejectedBy.set(options, [...recent, { bytes: data.length, hash: hashOf(data), until: now + rememberMs, error }]);
}
