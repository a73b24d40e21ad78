/**
 * The timers of a client. Its member runs in real time, also while a test has fake timers on. So a timer here fires when
 * its delay has passed in real time or in fake time, whichever comes first: a test can advance its timers to cause a
 * timeout, and nothing hangs if it does not, or if it discards them.
 */
// Test runners replace the globals and the default export of this module, but not its named exports.

import * as nodeTimers from 'node:timers';
import type { Clock, Timer } from '../contracts/clock.js';
import { longestDelayMs, systemClock } from './system-clock.js';

const real = { ...nodeTimers };
const { nextTick, uptime } = process;
const roundingMs = 0.001;

/** Monotonic milliseconds. Unlike `hrtime`, no test runner fakes their source. */
export function realNow(): number {
  return uptime() * 1_000;
}

/** Returns a function that tells the milliseconds since this call: the real ones or the fake ones, whichever are more. */
export function stopwatch(): () => number {
  const realStart = realNow();
  const start = systemClock.now();
  return () => Math.max(realNow() - realStart, systemClock.now() - start);
}

/** Sets a timer on the runner's `setTimeout`, if that has replaced Node's. */
function setFakeTimer(callback: () => void, delayMs: number): Timer | undefined {
  const set = setTimeout;
  if (set === real.setTimeout || delayMs > longestDelayMs) return undefined;
  const due = systemClock.now() + delayMs - roundingMs;
  // The replacement may also be a tracer's wrapper of the real function, whose timers can be a millisecond early.
  const timer = set(() => systemClock.now() >= due && callback(), Math.max(0, Math.ceil(delayMs - roundingMs)));
  timer.unref?.();
  // Another `clearTimeout` does not know this timer, and might clear one of its own.
  return { cancel: () => void (set === setTimeout && clearTimeout(timer)) };
}

interface TimerOptions {
  /** Whether the timer keeps the process alive. Default false. */
  readonly keepsAlive?: boolean;
  /** The delay in fake time, if it is another. */
  readonly fakeDelayMs?: number;
}

/** Never fires early. */
export function setTimer(
  callback: () => void,
  delayMs: number,
  { keepsAlive, fakeDelayMs = delayMs }: TimerOptions = {},
): Timer {
  const due = realNow() + delayMs;
  let timer: NodeJS.Timeout | undefined;
  const cancel = (): void => {
    real.clearTimeout(timer);
    timer = undefined;
    fake?.cancel();
  };
  const fire = (): void => {
    if (timer === undefined) return;
    cancel();
    callback();
  };
  const arm = (leftMs: number): void => {
    timer = real.setTimeout(check, Math.min(longestDelayMs, Math.max(1, Math.ceil(leftMs))));
    if (!keepsAlive) timer.unref();
  };
  const check = (): void => {
    const leftMs = due - realNow();
    if (leftMs > 0) arm(leftMs);
    else fire();
  };
  const fake = setFakeTimer(fire, fakeDelayMs);
  arm(delayMs);
  return { cancel };
}

/**
 * Repeats without keeping the process alive. Its callers count the calls, so it follows one time only: that of the
 * global `setInterval`, and real time once a test has removed that function.
 */
export function setTicker(callback: () => void, intervalMs: number): Timer {
  const set = setInterval;
  const timer = set(callback, intervalMs);
  timer.unref?.();
  // Only the fake timers of Vitest and Jest have this mark. A tracer's wrapper keeps running after its removal.
  const standby =
    'clock' in set ? real.setInterval(() => set === setInterval || callback(), intervalMs).unref() : undefined;
  return {
    cancel() {
      real.clearInterval(standby);
      if (set === setInterval) clearInterval(timer);
      else real.clearInterval(timer);
    },
  };
}

/** Like `process.nextTick`. If Jest has faked that before the import, the real one is out of reach. */
export const soon: (callback: () => void) => void = 'clock' in nextTick ? systemClock.defer : nextTick;

/**
 * `systemClock` with these timers, which keep the process alive. A test that fakes only some functions, and not
 * `setImmediate`, has chosen to stop time for the waits of locks and workers. It gets the timers of `systemClock`.
 */
export const clientClock: Clock = Object.freeze<Clock>({
  ...systemClock,
  setTimer: (callback, delayMs) =>
    globalThis.setImmediate === real.setImmediate
      ? systemClock.setTimer(callback, delayMs)
      : setTimer(callback, delayMs, { keepsAlive: true }),
});
