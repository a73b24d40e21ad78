import { type Random, systemRandom } from '@raft/base';
import { Backoff as Delays, pause } from '@raft/base/helpers';
import { backoffRules } from './options.js';

/** The delays between retries. */
export interface BackoffOptions {
  /** Upper bound of the first delay, in milliseconds. Default 100. */
  readonly retryDelayMs?: number;
  /** The factor by which the upper bound grows after each failure, at least 1. Default 2. */
  readonly retryBackoffFactor?: number;
  /** The limit of the upper bound, in milliseconds. Default 5000. */
  readonly maxRetryDelayMs?: number;
  /** Default: `Math.random`. */
  readonly random?: Random;
}

/**
 * Delays with full jitter: uniform between 0 and a bound that grows with each consecutive failure, so that clients
 * that lost a server together do not all return together. Cockatiel's `ExponentialBackoff` is not used because its
 * jitter always comes from `Math.random`, and simulations need a seeded source.
 *
 *     const backoff = new Backoff();
 *     while (!signal.aborted) {
 *       try {
 *         await watch(signal, () => backoff.reset());
 *       } catch (error) {
 *         report(error);
 *         await backoff.pause(signal);
 *       }
 *     }
 */
export class Backoff {
  private readonly delays: Delays;

  /** Throws `RAFT_INVALID_CONFIG` when an option is out of range. */
  constructor(options: BackoffOptions = {}) {
    const { retryDelayMs = 100, retryBackoffFactor = 2, maxRetryDelayMs = 5_000, random = systemRandom } = options;
    backoffRules.checkAll(options);
    this.delays = new Delays(null, {
      firstMs: Math.min(retryDelayMs, maxRetryDelayMs),
      maxMs: maxRetryDelayMs,
      factor: retryBackoffFactor,
      jitter: (boundMs) => random() * boundMs,
    });
  }

  /** Records a failure, and returns the next delay in milliseconds. */
  next(): number {
    return this.delays.nextMs();
  }

  /** Returns to the first delay. Call it after a success. */
  reset(): void {
    this.delays.reset();
  }

  /** Waits for the next delay. Rejects with the reason of `signal` as soon as it aborts. */
  async pause(signal?: AbortSignal): Promise<void> {
    await pause(this.next(), signal);
    signal?.throwIfAborted();
  }
}
