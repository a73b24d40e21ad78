import { setImmediate as nextIteration, setTimeout as sleep } from 'node:timers/promises';

/** Shorter pauses are accumulated, because timers are not more precise than this. */
const minPauseMs = 5;

/** Limits background work to half of the time. */
export class Throttle {
  #workedMs = 0;
  #resumedAt = performance.now();

  /** Await this between two steps of work. */
  async pause(): Promise<void> {
    this.#workedMs += performance.now() - this.#resumedAt;
    if (this.#workedMs < minPauseMs) await nextIteration();
    else {
      await sleep(this.#workedMs);
      this.#workedMs = 0;
    }
    this.#resumedAt = performance.now();
  }
}
