import { CommandRejected } from '../contracts/errors.js';

/**
 * Thrown for a logged command whose type this node's code does not support. The member that proposed the command
 * supports it, so rejecting it here would make the two members' states differ.
 */
export class UnknownCommand extends CommandRejected {
  constructor(
    readonly part: string,
    readonly type: string,
  ) {
    super(`unknown command '${type}'`);
  }
}
