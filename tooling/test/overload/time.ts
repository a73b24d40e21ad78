import { clock as virtual } from '../../vitest/virtual-clock.ts';

/** Virtual time in which deferred work queues up with the timers, so that these also fire on a busy event loop. */
export const clock = {
  now: () => virtual.now(),
  wallNow: () => Math.floor(virtual.wallNow()),
  setTimer: (callback, delayMs) => virtual.setTimer(callback, delayMs + 1e-6),
  defer: (callback) => void virtual.setTimer(callback, 0),
};

/** Replaces the timers of the client, which takes no clock. */
export const clientTimersOf = (clock) => ({
  clientClock: clock,
  realNow: clock.now,
  setTimer: clock.setTimer,
  soon: process.nextTick,
  stopwatch() {
    const start = clock.now();
    return () => clock.now() - start;
  },
  setTicker(callback, intervalMs) {
    let timer = clock.setTimer(function tick() {
      timer = clock.setTimer(tick, intervalMs);
      callback();
    }, intervalMs);
    return { cancel: () => timer.cancel() };
  },
});

export const clientTimers = clientTimersOf(clock);
