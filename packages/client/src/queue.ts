import type { Call } from './pending.js';

/** Calls that wait to be sent, in order. Settled calls are skipped. */
export class CallQueue<T extends Call> {
  #calls: T[] = [];
  #head = 0;
  /** Calls that are taken or have settled are dropped when the array reaches this length. */
  #sweepAt = 1_024;

  get first(): T | undefined {
    while (this.#calls[this.#head]?.isSettled === true) this.#head++;
    if (this.#head < this.#calls.length) return this.#calls[this.#head];
    this.#calls.length = this.#head = 0;
    return undefined;
  }

  /** The newest call, which may have settled. */
  get last(): T | undefined {
    return this.#calls.at(-1);
  }

  get all(): readonly T[] {
    return this.#calls.slice(this.#head).filter(({ isSettled }) => !isSettled);
  }

  dropFirst(): void {
    this.#head++;
  }

  push(call: T): void {
    this.#calls.push(call);
    if (this.#calls.length >= this.#sweepAt) this.putBack([]);
  }

  /** Puts calls in front of all others. */
  putBack(calls: readonly T[]): void {
    this.#calls = calls.concat(this.#calls.slice(this.#head)).filter(({ isSettled }) => !isSettled);
    this.#head = 0;
    this.#sweepAt = Math.max(1_024, 2 * this.#calls.length);
  }
}
