import { runComparison } from '../lib/comparison.mjs';
import { defaultStack, startStacks } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'The default stack with 5 ms added to each sync, with 2 ms added to each round trip, and with five nodes, beside three nodes on this disk and loopback.';

const stacks = [
  defaultStack,
  { ...defaultStack, name: '5 ms disk', syncMs: 5 },
  { ...defaultStack, name: '2 ms network', networkMs: 2 },
  { ...defaultStack, name: 'five nodes', nodes: 5 },
];

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return runComparison(context, { put: context.clients ?? [1, 64, 1_024] }, () => startStacks(context, stacks));
}
