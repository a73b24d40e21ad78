import { readFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Histogram } from '../lib/histogram.mjs';

/**
 * Starts writes at a fixed rate, whether or not earlier ones were answered.
 * @param {() => Promise<unknown>} write
 * @param {{ perSecond: number, durationMs: number }} load
 */
export async function writeSteadily(write, { perSecond, durationMs }) {
  const latencies = new Histogram();
  const started = performance.now();
  /** @type {Promise<void>[]} */
  const writes = [];
  let failures = 0;
  const timed = async () => {
    const from = performance.now();
    await write().then(
      () => latencies.record(1_000 * (performance.now() - from)),
      () => failures++,
    );
  };
  while (writes.length < (perSecond * durationMs) / 1_000) {
    const earlyMs = started + (1_000 * writes.length) / perSecond - performance.now();
    if (earlyMs > 0) await sleep(Math.ceil(earlyMs));
    writes.push(timed());
  }
  await Promise.all(writes);
  return { failures, p50Micros: latencies.percentile(0.5), p99Micros: latencies.percentile(0.99) };
}

/** Milliseconds that the main thread has run, and has waited for a core. Linux only. */
function schedulerTimes() {
  const [running = 0, queued = 0] = readFileSync(`/proc/self/task/${process.pid}/schedstat`, 'utf8')
    .split(' ')
    .map(Number);
  return { runningMs: running / 1e6, queuedMs: queued / 1e6 };
}

/**
 * Shares of `durationMs`. `busy`: the event loop could not take an event. `computing`: the main thread ran.
 * `waiting`: what is left of `busy` without that and without waits for a core, so sleep in system calls. It is a lower
 * bound, since the thread also runs and waits for a core on its way out of an idle loop.
 * @param {number} durationMs
 */
export async function watchEventLoop(durationMs) {
  const [loopBefore, before] = [performance.eventLoopUtilization(), schedulerTimes()];
  await sleep(durationMs);
  const [{ active, idle }, after] = [performance.eventLoopUtilization(loopBefore), schedulerTimes()];
  const runningMs = after.runningMs - before.runningMs;
  const waitingMs = Math.max(0, active - runningMs - (after.queuedMs - before.queuedMs));
  const totalMs = active + idle;
  return { busy: active / totalMs, computing: runningMs / totalMs, waiting: waitingMs / totalMs };
}

/** A timer of 1 ms may take this long in an idle process, since timers are rounded to milliseconds. */
const onTimeMs = 2;

/**
 * The share of `durationMs` for which an application's timer of 1 ms was overdue, counting each interval above `onTimeMs`.
 * @param {number} durationMs
 */
export async function overdueShare(durationMs) {
  const started = performance.now();
  let last = started;
  let overdueMs = 0;
  const timer = setInterval(() => {
    const now = performance.now();
    if (now - last > onTimeMs) overdueMs += now - last - 1;
    last = now;
  }, 1);
  await sleep(durationMs);
  clearInterval(timer);
  return overdueMs / (last - started);
}

/** The longest pause of the event loop during `durationMs`, in milliseconds. @param {number} durationMs */
export async function longestPause(durationMs) {
  const resolution = 10;
  const delays = monitorEventLoopDelay({ resolution });
  delays.enable();
  await sleep(durationMs);
  delays.disable();
  return Math.max(0, delays.max / 1e6 - resolution);
}
