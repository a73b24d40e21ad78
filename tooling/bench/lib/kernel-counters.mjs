import { setTimeout as sleep } from 'node:timers/promises';
import { Program } from '../../processes/program.mjs';

/** @typedef {{ instructions: number, systemCalls: number }} Counts NaN for what this machine cannot count */

const events = { instructions: 'instructions', systemCalls: 'raw_syscalls:sys_enter' };
/** The time that `perf` gets to attach. */
const attachMs = 200;

/**
 * Counts with Linux's `perf` in all threads of a process, until the result is called. Many virtual machines count no instructions.
 * @param {number} pid
 * @returns {Promise<() => Promise<Counts>>}
 */
export async function startCounting(pid) {
  const args = ['stat', '-x,', '-e', Object.values(events).join(','), '-p', String(pid)];
  const perf = new Program('perf', args);
  await sleep(attachMs);
  return async () => {
    await perf.kill('SIGINT');
    const rows = perf.stderr.split('\n').map((line) => line.split(','));
    const countOf = (/** @type {string} */ event) => Number(rows.find((row) => row[2]?.startsWith(event))?.[0]);
    return { instructions: countOf(events.instructions), systemCalls: countOf(events.systemCalls) };
  };
}
