import { randomBytes } from 'node:crypto';
import { openingNumbers } from '@raft/base/helpers';

/** A command with an unknown outcome can be retried until this many further commands have been sent. */
const retriableNumbers = 1_000;

/**
 * Numbers the commands of a client. The cluster opens the session with the first of them. The numbering repeats core's
 * `SequenceWindow`, and a test keeps the two alike.
 */
export class Session {
  /** Short, because every command in the log carries it. */
  readonly id = `~${randomBytes(12).toString('base64url')}`;
  /** Whether a command of this session has reached the state machine. */
  isOpen = false;
  isExpired = false;
  #next = 1;
  /**
   * The sequence numbers whose results the cluster must cache, in order. Each maps to the value of `next` up to which
   * it is needed.
   */
  readonly #needed = new Map<number, number>();

  /**
   * Whether another sequence number can be issued. Only the first `openingNumbers` can open a session, so later ones
   * must wait.
   */
  get hasNumbers(): boolean {
    return this.isOpen || this.#next <= openingNumbers;
  }

  take(): number {
    this.#needed.set(this.#next, Number.POSITIVE_INFINITY);
    return this.#next++;
  }

  /** The command's call has ended. Unless its outcome `isKnown`, the caller may retry the command. */
  ended(sequence: number, isKnown: boolean): void {
    if (isKnown) this.#needed.delete(sequence);
    else this.#needed.set(sequence, this.#next + retriableNumbers);
  }

  /** No command up to this number will be sent again. */
  get acknowledged(): number {
    for (const [sequence, neededUntil] of this.#needed) {
      if (this.#next <= neededUntil) return sequence - 1;
      this.#needed.delete(sequence);
    }
    return this.#next - 1;
  }
}
