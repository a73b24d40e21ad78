import { runComparison } from '../lib/comparison.mjs';
import { serviceStarts } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  "Transactions of 64 sets in the leader's process after `joinCluster`. An operation is one transaction.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [4] } = context;
  return runComparison(context, { txn: clients }, async function* () {
    for (const start of serviceStarts(context, ['joinCluster'], 'own')) yield await start(folder);
  });
}
