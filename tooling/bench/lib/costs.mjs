import { startCounting } from './kernel-counters.mjs';
import { short } from './numbers.mjs';

/**
 * What one operation costs each process of a subject. These counts change far less with the machine's other work than rates do.
 * Each instrument has a window of its own, because it adds to what the others count.
 * @param {import('./measure.mjs').Subject} subject
 * @param {import('./measure.mjs').Point} point
 * @param {number} durationMs
 * @returns {Promise<string[][]>} rows for `costTable`
 */
export async function costsOf(subject, point, durationMs) {
  const { members } = subject;
  const run = async () => (await subject.load({ ...point, durationMs })).operations;
  const usages = () => Promise.all(members.map((member) => member.usage()));

  const before = await usages();
  const used = await run();
  const after = await usages();

  const counters = await Promise.all(members.map(({ pid }) => startCounting(pid)));
  const counted = await run();
  const counts = await Promise.all(counters.map((stop) => stop()));

  await Promise.all(members.map(({ worker }) => worker?.call('startAllocations')));
  const sampled = await run();
  const allocations = await Promise.all(members.map(({ worker }) => worker?.call('stopAllocations')));

  return members.map(({ name }, i) => {
    const grown = (/** @type {'cpuMicros' | 'switches'} */ field) =>
      Number(after[i]?.[field]) - Number(before[i]?.[field]);
    const costs = [
      grown('cpuMicros') / used,
      Number(counts[i]?.instructions) / counted,
      Number(counts[i]?.systemCalls) / counted,
      grown('switches') / used,
      Number(allocations[i]?.reduce((sum, { amount }) => sum + amount, 0)) / sampled,
    ];
    return [`${subject.name}: ${name}`, point.operation, String(point.clients), ...costs.map(short)];
  });
}

/** @param {string[][]} rows @returns {import('../report/table.mjs').Table} */
export const costTable = (rows) => ({
  title: 'The cost of one operation, idle work included; – is what cannot be counted here',
  head: ['process', 'operation', 'clients', 'CPU µs', 'instructions', 'system calls', 'thread switches', 'heap bytes'],
  rows,
});
