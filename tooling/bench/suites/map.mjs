import { runComparison } from '../lib/comparison.mjs';
import { serviceStarts } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about = "Writes and linearizable reads in the leader's process after `joinCluster`, for `--against`.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 1_024] } = context;
  return runComparison(context, { put: clients, get: clients }, async function* () {
    for (const start of serviceStarts(context, ['joinCluster'], 'own')) yield await start(folder);
  });
}
