import { CommandRejected } from '@raft/base';
import type { OwnCall } from '@raft/base/internal';
import { succeededOutcome } from '../../disk/outcome-list.js';
import { outcomeOf } from './result-hash.js';

/**
 * The error for a replayed command that was rejected before the restart, but that the current code would accept. The
 * command stays rejected, and this error takes the place of the original one.
 */
export const keptRejection: CommandRejected = new CommandRejected(
  'an earlier release of the state machine has rejected the command',
);

export interface CallOutcome extends OwnCall {
  /** As in `Outcomes`, but a hash includes `effects`, the 31 low bits of `MachineHooks.effectsHash`. */
  readonly outcome: number;
  readonly effects: number;
  readonly rejection: CommandRejected | undefined;
}

/** The call's outcome, with a hash of its result even if there was no time for one. */
export function hashedOutcome({ outcome, result, effects }: CallOutcome): number {
  return outcome === succeededOutcome ? outcomeOf(result) ^ effects : outcome;
}

export function describeCall({ kind, type }: OwnCall): string {
  return type === undefined ? `a ${kind}` : `the ${kind} '${type}'`;
}
