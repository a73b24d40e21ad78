import { realNow, setTimer } from '@raft/base/helpers';

/** The period of the timer, and how late it must be to show a block. Shorter delays are those of a busy process. */
const periodMs = 100;

/** Adds up the time in which this process's event loop was blocked. */
export class BlockedTime {
  #totalMs = 0;
  /** Infinity while no timer is set. */
  #dueAt = Number.POSITIVE_INFINITY;
  readonly #isNeeded: () => boolean;

  constructor(isNeeded: () => boolean) {
    this.#isNeeded = isNeeded;
  }

  /** Includes a block that has just ended, because responses may be handled before the timer fires. */
  totalMsAt(now: number): number {
    const lateMs = now - this.#dueAt;
    return this.#totalMs + (lateMs >= periodMs ? lateMs : 0);
  }

  /** Measures from now on, for as long as `isNeeded` holds. */
  measure(now: number): void {
    if (this.#dueAt !== Number.POSITIVE_INFINITY) return;
    this.#dueAt = now + periodMs;
    setTimer(() => {
      const firedAt = realNow();
      this.#totalMs = this.totalMsAt(firedAt);
      this.#dueAt = Number.POSITIVE_INFINITY;
      if (this.#isNeeded()) this.measure(firedAt);
    }, periodMs);
  }
}
