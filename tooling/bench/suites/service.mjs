import { runComparison } from '../lib/comparison.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  "Writes in the leader's process after `joinCluster`, also with a history or without a thread, for `--costs`, `--profile` and `--against`.";

/** @type {import('../subjects/service.mjs').Start[]} */
const starts = ['joinCluster', 'joinCluster with a history', 'joinCluster without a thread'];

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 256] } = context;
  return runComparison(context, { put: clients }, async function* () {
    for (const plan of servicePlans(context, starts, 'own')) yield await startService(folder, plan);
  });
}
