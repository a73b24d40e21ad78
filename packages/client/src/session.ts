import { randomBytes } from 'node:crypto';
import { openingNumbers, SequenceWindow } from '@raft/base/internal';

/** Numbers the commands of a client. The cluster opens the session with the first of them. */
export class Session extends SequenceWindow {
  /** Short, because every command in the log carries it. */
  readonly id = `~${randomBytes(12).toString('base64url')}`;
  /** Whether a command of this session has reached the state machine. */
  isOpen = false;
  isExpired = false;

  constructor() {
    super(1);
  }

  /** Whether another sequence number can be issued. Only the first `openingNumbers` can open a session. */
  get hasNumbers(): boolean {
    return this.isOpen || this.next <= openingNumbers;
  }
}
