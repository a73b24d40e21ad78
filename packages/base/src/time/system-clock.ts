// Imported, because each access to the global `performance` calls a getter.
import { performance } from 'node:perf_hooks';
// By name, because Vitest's fake timers replace the functions of the default export.
import { setImmediate as nodeSetImmediate } from 'node:timers';
import type { Clock, Random, Timer } from '../contracts/clock.js';
import { shared } from '../versions/shared.js';
import { fakeTimeOf } from './fake-timers.js';

/** The longest delay that `setTimeout` supports. Node treats a longer one as 1 ms. */
export const longestDelayMs = 2 ** 31 - 1;
const realSetImmediate = nodeSetImmediate;

/** A pair of timer functions, and the time by which their timers fire. */
interface TimeSource {
  readonly set: typeof setTimeout | undefined;
  readonly clear: typeof clearTimeout;
  readonly isFake: boolean;
  now(): number;
}

let source: TimeSource = { set: undefined, clear: clearTimeout, isFake: false, now: () => performance.now() };

/**
 * The timer functions in use and their clock. A test runner may install or remove fake timers at any moment. The new
 * clock then continues from the old one's time, so that time never goes back.
 */
function currentSource(): TimeSource {
  if (source.set === setTimeout) return source;
  const set = setTimeout;
  const clear = clearTimeout;
  const before = source;
  const fakeTime = fakeTimeOf(set, clear);
  if (fakeTime !== undefined) source = { set, clear, isFake: true, now: following(fakeTime, before.now()) };
  else if (before.isFake) source = { set, clear, isFake: false, now: following(() => performance.now(), before.now()) };
  else source = { ...before, set, clear };
  return source;
}

/** A time that begins at `start`, and advances whenever `read` does. */
function following(read: () => number, start: number): () => number {
  // Start at a whole millisecond. Floating-point rounding could otherwise make a fake timer seem not yet due when it
  // fires.
  let latest = Math.ceil(start);
  let offset = latest - read();
  return () => {
    const time = read() + offset;
    if (time < latest) offset += latest - time;
    else latest = time;
    return latest;
  };
}

function setTimer(callback: () => void, delayMs: number): Timer {
  const due = currentSource().now() + delayMs;
  let armedBy: TimeSource;
  let timer: NodeJS.Timeout | undefined;
  const arm = (): void => {
    armedBy = currentSource();
    const leftMs = Math.max(0, Math.ceil(due - armedBy.now()));
    // Node's timers can fire a millisecond early (see `fire`). Adding one to a long delay avoids a second wake-up.
    timer = setTimeout(fire, Math.min(longestDelayMs, leftMs >= 100 && !armedBy.isFake ? leftMs + 1 : leftMs));
  };
  const fire = (): void => {
    if (timer === undefined) return;
    timer = undefined;
    // Node's timers count whole milliseconds and can fire up to one early; if so, wait for the remainder.
    if (currentSource().now() < due) arm();
    else callback();
  };
  arm();
  return {
    cancel() {
      // Do not call the `clearTimeout` of fake timers that were uninstalled: it no longer knows this timer, and might
      // clear another.
      const { clear, isFake, set } = armedBy;
      if (timer !== undefined && (!isFake || set === setTimeout)) clear(timer);
      timer = undefined;
    },
  };
}

/** Like `setImmediate`, which a test runner may have faked or removed. */
function defer(callback: () => void): void {
  const set = globalThis.setImmediate;
  if (set === realSetImmediate) return void set(callback);
  // The callback must run whether or not a test advances its fake timers.
  let isDone = false;
  const run = (): void => {
    if (isDone) return;
    isDone = true;
    callback();
  };
  realSetImmediate(run);
  set?.(run);
}

/**
 * The clocks and timers of the process. The timers keep the process alive while a node runs. While the fake timers of
 * `node:test`, Vitest or Jest are on, it follows their time.
 */
export const systemClock: Clock = shared(
  'systemClock',
  Object.freeze({
    now: () => (source.set === setTimeout ? source : currentSource()).now(),
    wallNow: () => Date.now(),
    setTimer,
    defer,
  }),
);

/**
 * Sets a timer that fires even if fake timers are turned on meanwhile. Sets none if `clock` is not the system's or follows
 * fake timers, because such a time may stand still.
 */
export function setRealTimer(clock: Clock, callback: () => void, delayMs: number): Timer | undefined {
  if (clock.setTimer !== systemClock.setTimer) return undefined;
  const { isFake, clear } = currentSource();
  if (isFake) return undefined;
  const timer = setTimeout(callback, Math.ceil(delayMs));
  return { cancel: () => clear(timer) };
}

export const systemRandom: Random = Math.random;
