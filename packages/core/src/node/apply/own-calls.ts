import { CommandRejected } from '../../contracts/errors.js';
import type { OwnCall } from '../../contracts/machine-hooks.js';

export const rejectedOutcome = 1;

/** Stands for the original error of a command that was rejected before the restart, and that this code would accept. */
export const keptRejection: CommandRejected = new CommandRejected(
  'an earlier release of the state machine has rejected the command',
);

export interface CallOutcome extends OwnCall {
  /** `rejectedOutcome`, or a hash of the result. */
  readonly outcome: number;
  readonly rejection: CommandRejected | undefined;
}

export function describeCall({ kind, type }: OwnCall): string {
  return type === undefined ? `a ${kind}` : `the ${kind} '${type}'`;
}

/**
 * The log has a command that this code lacks. The member that proposed it has it, so rejecting it here would make their
 * states differ.
 * @internal
 */
export class UnknownCommand extends CommandRejected {
  constructor(
    readonly part: string,
    readonly type: string,
  ) {
    super(`unknown command '${type}'`);
  }
}
