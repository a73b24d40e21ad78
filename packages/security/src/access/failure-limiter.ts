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

/** It takes this many times `maxFailures` to block a caller at an address from which it was accepted before. */
const knownCallerFactor = 10;

/**
 * Rate-limits token guessing. After many *distinct* wrong tokens, an address is blocked even for a valid token, or a
 * correct guess would stand out. Programs that repeat their outdated tokens do not lock out known callers beside them.
 */
export class FailureLimiter {
  readonly #limits: FailureLimits;
  readonly #clock: Pick<Clock, 'now'>;
  /** In insertion order, which is also the order of expiry. */
  readonly #byNetwork = new Map<string, Failures>();
  /** The names of the callers that were accepted from each network, least recently used first. */
  readonly #known = new Map<string, Set<string>>();

  constructor(limits: FailureLimits, clock: Pick<Clock, 'now'>) {
    this.#limits = limits;
    this.#clock = clock;
  }

  /** Whether the valid token of this caller is accepted from this address. */
  admits(address: string, name: string): boolean {
    const network = networkOf(address);
    const names = this.#known.get(network) ?? new Set();
    const failures = this.#find(network);
    if (failures !== undefined && failures.guesses.size >= this.#maxGuesses(names.has(name))) return false;
    this.#remember(this.#known, network, names.add(name));
    return true;
  }

  /** Counts a failure; only guesses block others. Returns the milliseconds to wait; 0 while under the limit. */
  failed(address: string, guess: string | undefined): number {
    const network = networkOf(address);
    const failures = this.#find(network) ?? this.#begin(network);
    failures.count++;
    if (guess !== undefined && failures.guesses.size < this.#maxGuesses(this.#known.has(network))) {
      failures.guesses.add(createHash('sha256').update(guess).digest('base64').slice(0, 12));
    }
    return failures.count > this.#limits.maxFailures ? failures.until - this.#clock.now() : 0;
  }

  #begin(network: string): Failures {
    const failures = { until: this.#clock.now() + this.#limits.windowMs, count: 0, guesses: new Set<string>() };
    this.#remember(this.#byNetwork, network, failures);
    return failures;
  }

  #maxGuesses(isKnown: boolean): number {
    return this.#limits.maxFailures * (isKnown ? knownCallerFactor : 1);
  }

  /** Makes a network the newest of a table, and evicts the oldest if the table is full. */
  #remember<T>(table: Map<string, T>, network: string, value: T): void {
    table.delete(network);
    if (table.size >= this.#limits.maxAddresses) table.delete(table.keys().next().value!);
    table.set(network, value);
  }

  #find(network: string): Failures | undefined {
    for (const [oldest, { until }] of this.#byNetwork) {
      if (until > this.#clock.now()) break;
      this.#byNetwork.delete(oldest);
    }
    return this.#byNetwork.get(network);
  }
}
