import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {{ pid: number, parent: number, state: string, born: string }} ProcessStatus */

/**
 * What Linux says about a process; `undefined` when there is none.
 * @param {number} pid
 * @returns {ProcessStatus | undefined}
 */
export function statusOf(pid) {
  try {
    const line = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name, in parentheses, may hold anything.
    const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
    return { pid, state: fields[0] ?? '', parent: Number(fields[1]), born: fields[19] ?? '' };
  } catch {
    return undefined;
  }
}

/**
 * The process and all that descend from it, parents first.
 * @param {number} pid
 * @returns {ProcessStatus[]}
 */
export function familyOf(pid) {
  const all = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (statusOf(Number(name)) ?? []) : []));
  const family = all.filter((status) => status.pid === pid);
  for (const member of family) family.push(...all.filter(({ parent }) => parent === member.pid));
  return family;
}

/**
 * Whether a process is alive: not a zombie, and not another process with the same pid.
 * @param {ProcessStatus} status
 */
export function isAlive({ pid, born }) {
  const now = statusOf(pid);
  return now !== undefined && now.born === born && now.state !== 'Z';
}

/**
 * Waits until a process has ended.
 * @param {ProcessStatus} status
 */
export async function gone(status) {
  while (isAlive(status)) await sleep(10);
}

/**
 * Waits until a child of this process has ended and is no longer a zombie.
 * @param {ProcessStatus} status
 */
export async function reaped({ pid, born }) {
  while (statusOf(pid)?.born === born) await sleep(10);
}

/**
 * Kills a process and its children, as in a power cut, and waits until all are gone. PostgreSQL cannot restart while
 * its old children hold its shared memory.
 * @param {number} pid
 */
export async function killFamily(pid) {
  // Stop it first, so that it forks no more children.
  signal(pid, 'SIGSTOP');
  const family = familyOf(pid);
  for (const member of family) signal(member.pid, 'SIGKILL');
  await Promise.all(family.map(gone));
}

/**
 * @param {number} pid
 * @param {NodeJS.Signals} name
 */
export function signal(pid, name) {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error;
  }
}
