import { setImmediate as turn } from 'node:timers/promises';

/** @typedef {{ readonly at: number, callback: (() => void) | null }} Armed */

/**
 * A clock that jumps from one timer to the next. It is several times faster than the clock of `tooling/vitest`, because
 * `defer` is a timer too, and so one turn of the event loop is enough for all other work.
 */
export class VirtualTime {
  #now = 0;
  /** Sorted so that the next timer is last. Timers with the same time fire in the order in which they were set. @type {Armed[]} */
  #timers = [];

  /** @type {import('@raft/core').Clock} */
  clock = {
    now: () => this.#now,
    wallNow: () => 1_700_000_000_000 + Math.floor(this.#now),
    // Without the addition, rounding could fire a timer just before its deadline, again and again.
    setTimer: (callback, delayMs) => this.#arm(callback, this.#now + Math.max(0, delayMs) + 1e-6),
    defer: (callback) => void this.#arm(callback, this.#now),
  };

  /**
   * Starts at time 0, and lets time pass until `work` has ended.
   * @template T
   * @param {() => Promise<T>} work
   */
  async run(work) {
    this.#now = 0;
    this.#timers = [];
    let hasEnded = false;
    const result = work().finally(() => {
      hasEnded = true;
    });
    result.catch(() => {});
    for (await turn(); !hasEnded; await turn()) {
      while (this.#timers.at(-1)?.callback === null) this.#timers.pop();
      const next = this.#timers.pop();
      if (next === undefined) continue;
      this.#now = next.at;
      next.callback?.();
    }
    return result;
  }

  /**
   * @param {() => void} callback
   * @param {number} at
   */
  #arm(callback, at) {
    /** @type {Armed} */
    const armed = { at, callback };
    this.#timers.splice(this.#timers.findLastIndex((other) => other.at > at) + 1, 0, armed);
    return {
      cancel() {
        armed.callback = null;
      },
    };
  }
}
