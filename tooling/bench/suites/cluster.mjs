import { runComparison } from '../lib/comparison.mjs';
import { counterStack, startStacks } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  "Three processes on sockets and disks, every option at its default, a state machine that counts; the clients call `apply` in the leader's process.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { clients = [1, 16, 64, 256, 1_024] } = context;
  return runComparison(context, { put: clients }, () => startStacks(context, [counterStack]));
}
