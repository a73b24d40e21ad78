import { type CommandRejected, RaftError } from '../contracts/errors.js';

/** The state machine refused a command. */
export class Rejection {
  constructor(readonly error: RaftError) {}
}

/** The state machine refused the command of the entry at `index`: a result like any other. */
export function commandRejected(index: number, error: CommandRejected): RaftError {
  const details = { index, reason: error.reason };
  return new RaftError('RAFT_COMMAND_REJECTED', error.message, { cause: error, details });
}
