// The global of the same name is behind a getter.
import { performance } from 'node:perf_hooks';
import type { Clock, Random } from '../contracts/clock.js';

/** Node treats a longer delay as 1 ms. */
const longestDelayMs = 2 ** 31 - 1;

/** The clocks and timers of the process. The timers keep the process alive while a node runs. */
export const systemClock: Clock = Object.freeze({
  now: () => performance.now(),
  wallNow: () => Date.now(),
  setTimer(callback: () => void, delayMs: number) {
    // Node's timers count whole milliseconds and can fire up to one early; if so, wait for the remainder.
    const due = performance.now() + delayMs;
    let timer: NodeJS.Timeout;
    const arm = (): void => {
      const delayMs = Math.min(longestDelayMs, Math.ceil(due - performance.now()));
      timer = setTimeout(() => (performance.now() < due ? arm() : callback()), delayMs);
    };
    arm();
    return { cancel: () => clearTimeout(timer) };
  },
  defer(callback: () => void) {
    setImmediate(callback);
  },
});

export const systemRandom: Random = Math.random;
