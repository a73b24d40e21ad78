import type { Clock } from '../contracts/clock.js';

const sliceMs = 2;
/** A write needs several event-loop iterations and a disk sync, so yielding for one iteration would not let it through. */
const restPerSlice = 3;
/** A step that took very long was probably waiting, as for a slow reader, and kept nobody else from running. */
const maxRestMs = 50;
/** A node counts as idle once it has applied no entry for this long. */
const idleAfterMs = 100;

/** Await this between two steps of a chore. */
export type Pause = () => Promise<void>;

/**
 * Runs background work, such as a snapshot, in short slices that take a quarter of the time. An idle node only
 * yields to the event loop between slices.
 */
export class ChorePace {
  readonly #clock: Clock;
  readonly #resting = new Set<() => void>();
  #busyUntil = Number.NEGATIVE_INFINITY;
  #isHurried = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call when entries were applied. */
  markBusy(): void {
    this.#busyUntil = this.#clock.now() + idleAfterMs;
  }

  /** Call when the node is stopping. Ends the current rests, and pauses no more. */
  hurry(): void {
    this.#isHurried = true;
    for (const resume of this.#resting) resume();
  }

  /** Starts the first slice of a chore. While it `isLate`, it does not pause at all. */
  begin(isLate: () => boolean = () => false): Pause {
    let resumedAt = this.#clock.now();
    return async () => {
      const workedMs = this.#clock.now() - resumedAt;
      if (workedMs < sliceMs) return;
      if (!this.#isHurried && !isLate()) await this.#rest(Math.min(maxRestMs, restPerSlice * workedMs));
      resumedAt = this.#clock.now();
    };
  }

  #rest(restMs: number): Promise<void> {
    if (this.#clock.now() >= this.#busyUntil) return new Promise((resolve) => this.#clock.defer(resolve));
    return new Promise((resolve) => {
      const resume = (): void => {
        timer.cancel();
        this.#resting.delete(resume);
        resolve();
      };
      const timer = this.#clock.setTimer(resume, restMs);
      this.#resting.add(resume);
    });
  }
}
