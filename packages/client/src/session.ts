import { randomBytes } from 'node:crypto';
import { openingNumbers } from '@raft/core/internal';

/** For how many further commands the caller can still retry one whose outcome is unknown. */
const retriableNumbers = 1_000;

/** Numbers the commands of a client. The cluster opens the session with the first of them. */
export class Session {
  /** Short, because every command in the log carries it. */
  readonly id = `~${randomBytes(12).toString('base64url')}`;
  /** One of its commands has reached the state machine. */
  isOpen = false;
  isExpired = false;
  #next = 1;
  /** The commands whose results the cluster must keep, in order, each with the last number at which it is needed. */
  readonly #needed = new Map<number, number>();

  /** False while the cluster may not know the session, and a further number could not open it. */
  get hasNumbers(): boolean {
    return this.isOpen || this.#next <= openingNumbers;
  }

  take(): number {
    this.#needed.set(this.#next, Number.POSITIVE_INFINITY);
    return this.#next++;
  }

  settle(sequence: number, isKnown: boolean): void {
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
