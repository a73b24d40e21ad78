import { CommandRejected } from '../contracts/errors.js';
import { shared } from '../versions/shared.js';

class Unknown extends CommandRejected {
  constructor(
    readonly part: string,
    readonly type: string,
  ) {
    super(`unknown command '${type}'`);
  }
}

/**
 * Thrown for a logged command whose type this node's code does not support. The member that proposed the command
 * supports it, so rejecting it here would make the two members' states differ.
 */
export const UnknownCommand: typeof Unknown = shared('UnknownCommand', Unknown);
export type UnknownCommand = Unknown;
