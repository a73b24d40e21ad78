import { readFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';

/** How long the process's main thread has been runnable without a CPU; undefined once it has ended. @param {number} pid */
function waitedMs(pid) {
  try {
    return Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6;
  } catch {
    return undefined;
  }
}

/**
 * Measures the longest CPU wait of this process or one of `pids`. Time spent computing or waiting for a timer is not
 * counted, so it cannot hide a slow node.
 * @param {number[]} pids
 * @returns {() => number} ends the measurement, and returns milliseconds
 */
export function measureCpuWait(pids) {
  const before = [process.pid, ...pids].map((pid) => ({ pid, waited: waitedMs(pid) }));
  // The scheduler's figures miss a pause of the whole virtual machine.
  const stalls = monitorEventLoopDelay();
  stalls.enable();
  return () => {
    stalls.disable();
    const waits = before.map(({ pid, waited }) => (waited === undefined ? 0 : (waitedMs(pid) ?? waited) - waited));
    return Math.round(Math.max(stalls.max / 1e6, ...waits));
  };
}
