import type { MaybePromise } from './maybe-promise.js';

/**
 * An operation up to this long counts as quick. For a longer one, the overhead of using another thread hardly matters.
 */
const quickMs = 1;

/**
 * The weight of each operation in the moving average. Ten very slow operations in a row make the disk count as slow,
 * and the short bursts of a busy fast disk do not.
 */
const weight = 1 / 32;
const maxCountedLimits = 4;

/** A disk that has stalled for this long is likely to stall again. It counts as slow for a multiple of the stall's length. */
const stallMs = 100;
const distrustFactor = 50;
const maxDistrustMs = 60_000;

/** The share of the time for which a slow disk may block the event loop, to test whether it is fast again. */
const trialShare = 0.005;

/**
 * Tracks whether one kind of disk operation has recently been quick enough to run synchronously on the event loop.
 *
 * @internal
 */
export class Pace {
  /** The longest time that counts as quick. */
  static readonly quickMs: number = quickMs;
  readonly #limitMs: number;
  #averageMs = 0;
  #distrustedUntil = 0;
  /**
   * When to try the operation synchronously again. Timings in the background include event-loop delay, so on a busy
   * node only a synchronous trial can show that the disk is fast again.
   */
  #trialAt = Number.POSITIVE_INFINITY;

  /** @param limitMs the average time from which the operation counts as slow */
  constructor(limitMs: number = quickMs) {
    this.#limitMs = limitMs;
  }

  get isQuick(): boolean {
    if (this.#distrustedUntil > 0 && performance.now() < this.#distrustedUntil) return false;
    return this.#averageMs < this.#limitMs || performance.now() >= this.#trialAt;
  }

  record(durationMs: number): void {
    if (durationMs >= stallMs) {
      const until = performance.now() + Math.min(distrustFactor * durationMs, maxDistrustMs);
      this.#distrustedUntil = Math.max(this.#distrustedUntil, until);
    }
    this.#averageMs += weight * (Math.min(durationMs, maxCountedLimits * this.#limitMs) - this.#averageMs);
  }

  /** Runs `blocking` while the operation is quick, and `background` otherwise. */
  run(blocking: () => MaybePromise<void>, background: () => Promise<void>): MaybePromise<void> {
    const started = performance.now();
    if (!this.isQuick) return background().then(() => this.record(performance.now() - started));
    const result = blocking();
    const durationMs = performance.now() - started;
    if (durationMs < this.#limitMs && this.#averageMs >= this.#limitMs) this.#averageMs = 0;
    this.record(durationMs);
    this.#trialAt = started + durationMs / trialShare;
    return result;
  }
}
