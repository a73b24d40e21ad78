import { readdir, readFile } from 'node:fs/promises';

/**
 * A process that is not ours. Its usage comes from Linux's `/proc`.
 * @param {string} name
 * @param {{ pid?: number | undefined } | undefined} child
 * @returns {import('./measure.mjs').Member}
 */
export function foreignMember(name, child) {
  const pid = child?.pid ?? 0;
  return { name, pid, usage: () => usageOf(pid) };
}

/** @param {string} status @param {string} name */
const fieldOf = (status, name) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1] ?? 0);

/** @param {number} pid @returns {Promise<import('./instruments.mjs').Usage>} */
async function usageOf(pid) {
  const usage = { cpuMicros: 0, switches: 0, residentBytes: 0 };
  for (const thread of await readdir(`/proc/${pid}/task`)) {
    // A thread may end meanwhile.
    const read = (/** @type {string} */ file) =>
      readFile(`/proc/${pid}/task/${thread}/${file}`, 'utf8').catch(() => '0');
    const status = await read('status');
    usage.cpuMicros += Number.parseInt(await read('schedstat'), 10) / 1_000;
    usage.switches += fieldOf(status, 'voluntary_ctxt_switches') + fieldOf(status, 'nonvoluntary_ctxt_switches');
    usage.residentBytes = Math.max(usage.residentBytes, 1_024 * fieldOf(status, 'VmRSS'));
  }
  return usage;
}
