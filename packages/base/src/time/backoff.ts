import type { Clock } from '../contracts/clock.js';

/**
 * The delays between retries. They double from `firstMs` up to `maxMs`, and start again once nothing has failed for `maxMs`.
 */
export class Backoff {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #firstMs: number;
  readonly #maxMs: number;
  #delayMs = 0;
  #retryAt = 0;

  constructor(clock: Pick<Clock, 'now'>, { firstMs, maxMs }: { readonly firstMs: number; readonly maxMs: number }) {
    this.#clock = clock;
    this.#firstMs = firstMs;
    this.#maxMs = Math.max(firstMs, maxMs);
  }

  /**
   * Counts a failure, and returns the delay before the retry. Jitter shortens it by up to half, so that processes do
   * not retry in step. The jitter is the clock's fraction of a millisecond, which keeps virtual time reproducible.
   */
  nextMs(): number {
    const now = this.#clock.now();
    if (now - this.#retryAt > this.#maxMs) this.reset();
    this.#delayMs = Math.min(this.#maxMs, 2 * this.#delayMs || this.#firstMs);
    const delayMs = Math.ceil(this.#delayMs * (1 - (now - Math.floor(now)) / 2));
    this.#retryAt = now + delayMs;
    return delayMs;
  }

  /** Starts the delays again from `firstMs`. Call it after an attempt has succeeded. */
  reset(): void {
    this.#delayMs = 0;
  }
}
