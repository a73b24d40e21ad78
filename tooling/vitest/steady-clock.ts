import { type Clock, systemClock, type Timer } from '@raft/core';

const stepMs = 50;

/**
 * Real time without the stalls of this process, for tests with real sockets. On a busy machine, a stall
 * would otherwise cost a cluster its leader, or a transport its connection, in the middle of a test.
 */
export function steadyClock(): Clock {
  let readAt = systemClock.now();
  let stalledMs = 0;
  const wallOffset = systemClock.wallNow() - readAt;
  function now(): number {
    const time = systemClock.now();
    stalledMs += Math.max(0, time - readAt - 2 * stepMs);
    readAt = time;
    return time - stalledMs;
  }
  function setTimer(callback: () => void, delayMs: number): Timer {
    const due = now() + delayMs;
    let timer: Timer;
    // In steps, so that an idle wait does not count as a stall.
    const arm = (): void => {
      timer = systemClock.setTimer(() => (now() < due ? arm() : callback()), Math.min(stepMs, due - now()));
    };
    arm();
    return { cancel: () => timer.cancel() };
  }
  return { ...systemClock, now, setTimer, wallNow: () => Math.floor(now() + wallOffset) };
}
