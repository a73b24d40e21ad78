import { runComparison } from '../lib/comparison.mjs';
import { counterStack, defaultStack, startStacks } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  "The default stack (gRPC, SQLite, `@raft/kv`, JSON) beside TCP, SQLite and a counter; the clients are in the leader's process.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { clients = [1, 64, 1_024] } = context;
  return runComparison(context, { put: clients }, () => startStacks(context, [counterStack, defaultStack]));
}
