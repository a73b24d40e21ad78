import { readFileSync } from 'node:fs';

/** Length of a tick in `/proc`. */
const tickMs = 10;

/**
 * The CPU time of a process in milliseconds, which a busy machine does not inflate. Falls back to elapsed time where
 * `/proc` is missing.
 */
export function cpuTimeMs(pid: number): number {
  try {
    // The name in parentheses may hold anything; user and system time are the 12th and 13th field after it.
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ').at(-1)!.split(' ');
    return (Number(fields[11]) + Number(fields[12])) * tickMs;
  } catch {
    return performance.now();
  }
}
