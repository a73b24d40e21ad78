import type { Timer } from '@raft/core';

interface Armed {
  readonly at: number;
  readonly callback: () => void;
}

/** Timers by their time, and then in the order in which they were set. */
export class TimerQueue {
  /** Sorted in descending order, so that the next timer can be popped. */
  readonly #timers: Armed[] = [];

  get nextAt(): number {
    return this.#timers.at(-1)?.at ?? Number.POSITIVE_INFINITY;
  }

  add(at: number, callback: () => void): Timer {
    const armed = { at, callback };
    this.#timers.splice(this.#firstUpTo(at), 0, armed);
    return {
      cancel: () => {
        for (let index = this.#firstUpTo(at); this.#timers[index]?.at === at; index++) {
          if (this.#timers[index] === armed) return void this.#timers.splice(index, 1);
        }
      },
    };
  }

  fireNext(): void {
    this.#timers.pop()?.callback();
  }

  #firstUpTo(at: number): number {
    let low = 0;
    let high = this.#timers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#timers[middle]!.at > at) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
