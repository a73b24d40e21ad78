import type { Clock } from '../contracts/clock.js';

interface Growth {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Default 2. */
  readonly factor?: number;
  /** Shortens a delay, so that processes do not retry in step. Default: by up to half. */
  readonly jitter?: (boundMs: number, now: number) => number;
}

/** The clock's fraction of a millisecond serves as chance, which keeps virtual time reproducible. */
const byClock = (boundMs: number, now: number): number => Math.ceil(boundMs * (1 - (now - Math.floor(now)) / 2));

const byChance = (boundMs: number): number => boundMs * (1 - Math.random() / 2);

/**
 * The delays between retries. They grow from `firstMs` up to `maxMs`. With a clock, they start again once nothing has
 * failed for `maxMs`; without one, only at `reset`.
 */
export class Backoff {
  readonly #clock: Pick<Clock, 'now'> | null;
  readonly #growth: Required<Growth>;
  #boundMs = 0;
  #retryAt = 0;

  constructor(clock: Pick<Clock, 'now'> | null, growth: Growth) {
    const { firstMs, maxMs, factor = 2, jitter = clock === null ? byChance : byClock } = growth;
    this.#clock = clock;
    this.#growth = { firstMs, maxMs: Math.max(firstMs, maxMs), factor, jitter };
  }

  /** The last delay before its jitter, or `firstMs` if there was none. */
  get boundMs(): number {
    return this.#boundMs || this.#growth.firstMs;
  }

  /** Counts a failure, and returns the delay before the retry. `maxMs` replaces the limit for this delay. */
  nextMs(maxMs = this.#growth.maxMs): number {
    const { firstMs, factor, jitter } = this.#growth;
    const now = this.#clock?.now() ?? 0;
    if (now - this.#retryAt > maxMs) this.reset();
    this.#boundMs = Math.min(maxMs, factor * this.#boundMs || firstMs);
    const delayMs = jitter(this.#boundMs, now);
    this.#retryAt = now + delayMs;
    return delayMs;
  }

  /** Starts the delays again from `firstMs`. Call it after an attempt has succeeded. */
  reset(): void {
    this.#boundMs = 0;
  }
}
