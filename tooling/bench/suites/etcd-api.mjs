import { runComparison } from '../lib/comparison.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Puts and linearizable gets of 256 bytes through the Go client of etcd, against `@raft/etcd-api` and against etcd 3.5. Each has three members with its defaults, and clients in a process of their own that talk to the leader.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 64, 256] } = context;
  return runComparison(context, { put: clients, get: clients }, async function* () {
    yield await startEtcd(folder, 'the Go client');
    for (const plan of servicePlans(context, ['joinCluster'], 'the Go client')) yield await startService(folder, plan);
  });
}
