import { createHash } from 'node:crypto';
import type { Clock } from '@raft/core';
import { networkOf } from './network.js';

export interface FailureLimits {
  /** Wrong tokens allowed per address and window. */
  readonly maxFailures: number;
  /** The window in milliseconds, counted from the first wrong token. */
  readonly windowMs: number;
  /** The number of addresses tracked; beyond it the oldest is evicted. */
  readonly maxAddresses: number;
}

interface Failures {
  readonly until: number;
  count: number;
  /** Short digests of the distinct wrong tokens. */
  readonly guesses: Set<string>;
}

/**
 * Rate-limits token guessing. After many *distinct* wrong tokens, an address is blocked even for a valid token, or a
 * correct guess would stand out. A program that repeats one outdated token does not lock out others at its address.
 */
export class FailureLimiter {
  readonly #limits: FailureLimits;
  readonly #clock: Pick<Clock, 'now'>;
  /** In insertion order, which is also the order of expiry. */
  readonly #byNetwork = new Map<string, Failures>();

  constructor(limits: FailureLimits, clock: Pick<Clock, 'now'>) {
    this.#limits = limits;
    this.#clock = clock;
  }

  /** Milliseconds for which this address is blocked; 0 if it is not. */
  blockedMs(address: string): number {
    const failures = this.#find(networkOf(address));
    if (failures === undefined || failures.guesses.size < this.#limits.maxFailures) return 0;
    return failures.until - this.#clock.now();
  }

  /** Counts a failure; only guesses block others. Returns the milliseconds to wait; 0 while under the limit. */
  failed(address: string, guess: string | undefined): number {
    const network = networkOf(address);
    const failures = this.#find(network) ?? this.#begin(network);
    failures.count++;
    if (guess !== undefined) failures.guesses.add(createHash('sha256').update(guess).digest('base64').slice(0, 12));
    return failures.count > this.#limits.maxFailures ? failures.until - this.#clock.now() : 0;
  }

  #begin(network: string): Failures {
    const failures = { until: this.#clock.now() + this.#limits.windowMs, count: 0, guesses: new Set<string>() };
    if (this.#byNetwork.size >= this.#limits.maxAddresses) {
      const [oldest] = this.#byNetwork.keys();
      if (oldest !== undefined) this.#byNetwork.delete(oldest);
    }
    this.#byNetwork.set(network, failures);
    return failures;
  }

  #find(network: string): Failures | undefined {
    for (const [oldest, { until }] of this.#byNetwork) {
      if (until > this.#clock.now()) break;
      this.#byNetwork.delete(oldest);
    }
    return this.#byNetwork.get(network);
  }
}
