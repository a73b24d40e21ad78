import { runComparison } from '../lib/comparison.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  "Writes in the leader's process after `joinCluster`, with and without a thread, for `--costs`, `--profile` and `--against`.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 256] } = context;
  return runComparison(context, { put: clients }, async function* () {
    for (const plan of servicePlans(context, ['joinCluster', 'joinCluster without a thread'], 'own'))
      yield await startService(folder, plan);
  });
}
