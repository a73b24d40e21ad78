import { readFile } from 'node:fs/promises';

/** Linux counts CPU time for user space in hundredths of a second. */
const tickMicros = 10_000;

/**
 * The resource usage of any process, from `/proc`.
 * @param {number} pid
 * @returns {Promise<import('./instruments.mjs').Usage>}
 */
export async function usageOfProcess(pid) {
  const line = await readFile(`/proc/${pid}/stat`, 'utf8');
  // The name, in parentheses, may hold anything.
  const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
  const status = await readFile(`/proc/${pid}/status`, 'utf8');
  return {
    cpuMicros: tickMicros * (Number(fields[11]) + Number(fields[12])),
    residentBytes: 1_024 * Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]),
  };
}
