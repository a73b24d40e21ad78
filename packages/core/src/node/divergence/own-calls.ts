import { CommandRejected } from '@raft/base';
import type { OwnCall } from '@raft/base/helpers';

export const rejectedOutcome = 1;

/**
 * The error for a replayed command that was rejected before the restart, but that the current code would accept. The
 * command stays rejected, and this error takes the place of the original one.
 */
export const keptRejection: CommandRejected = new CommandRejected(
  'an earlier release of the state machine has rejected the command',
);

export interface CallOutcome extends OwnCall {
  /** `rejectedOutcome`, or a hash of the result. */
  readonly outcome: number;
  /** The outcome by `sortedOutcomeOf`, if it was asked for; otherwise `outcome`. */
  readonly sortedOutcome: number;
  readonly rejection: CommandRejected | undefined;
}

export function describeCall({ kind, type }: OwnCall): string {
  return type === undefined ? `a ${kind}` : `the ${kind} '${type}'`;
}
