import { join } from 'node:path';
import { short } from './numbers.mjs';
import { prepare } from './warm-up.mjs';

/** @typedef {import('./profile.mjs').Cost} Cost */

/**
 * Profiles the leader and one follower in windows of their own, because sampling slows them down.
 * @param {import('./measure.mjs').Subject} subject
 * @param {import('./measure.mjs').Point} point
 * @param {{ folder: string, windowMs: number, quick: boolean }} options where the profiles go, and as for `Turns`
 * @returns {Promise<import('../report/table.mjs').Table[]>}
 */
export async function profile(subject, point, { folder, windowMs, quick }) {
  const workers = subject.members.slice(0, 2).flatMap(({ name, worker }) => {
    const title = `${subject.name}, ${name}, ${point.operation}, ${point.clients} clients, ${point.bytes} B`;
    return worker ? [{ worker, title, file: join(folder, title.replaceAll(/\W+/g, '-')) }] : [];
  });
  if (workers.length === 0) return [];
  const load = { ...point, durationMs: quick ? windowMs : await prepare([subject], point, windowMs) };

  await Promise.all(workers.map(({ worker }) => worker.call('startProfile')));
  const timed = await subject.load(load);
  const times = await Promise.all(workers.map(({ worker, file }) => worker.call('stopProfile', file)));

  await Promise.all(workers.map(({ worker }) => worker.call('startAllocations')));
  const counted = await subject.load(load);
  const allocations = await Promise.all(workers.map(({ worker }) => worker.call('stopAllocations')));

  return workers.flatMap(({ title, file }, i) => [
    tableOf(`${title}: time by file; samples in ${file}-*.cpuprofile`, 'µs', times[i]?.files, timed.operations),
    tableOf(`${title}: time by function`, 'µs', times[i]?.functions, timed.operations),
    tableOf(`${title}: allocated on the JavaScript heap`, 'B', allocations[i], counted.operations),
  ]);
}

/** The sum, and the most expensive ones. @param {string} title @param {string} unit @param {Cost[] | undefined} all @param {number} operations */
export function tableOf(title, unit, all, operations) {
  const costs = all ?? [];
  const total = costs.reduce((sum, { amount }) => sum + amount, 0);
  return {
    title,
    head: ['', `${unit}/op`, '%'],
    rows: [{ name: 'all', amount: total }, ...costs.slice(0, 20)].map(({ name, amount }) => [
      name,
      short(amount / operations),
      ((100 * amount) / total).toFixed(1),
    ]),
  };
}
