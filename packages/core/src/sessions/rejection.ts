import { type CommandRejected, RaftError } from '@raft/base';
import { nameAndCodeOf } from '@raft/base/internal';

/** The state machine rejected a command. */
export class Rejection {
  constructor(readonly error: RaftError) {}
}

/** The error for a command that the state machine rejected at `index`. It is cached like any result. */
export function commandRejected(index: number, error: CommandRejected): RaftError {
  const details = { index, reason: error.reason, ...nameAndCodeOf(error) };
  return new RaftError('RAFT_COMMAND_REJECTED', error.message, { cause: error, details });
}
