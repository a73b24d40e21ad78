import { runComparison } from '../lib/comparison.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Lock handovers and the delay from a write to its watcher, through `@raft/client` and beside etcd 3.5 through `etcd3`. Each has three members with its defaults, and clients in a process of their own that talk to the leader.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients } = context;
  return runComparison(context, { lock: clients ?? [1, 8], election: clients ?? [8], watch: [1] }, async function* () {
    yield await startEtcd(folder, 'etcd3');
    for (const kind of /** @type {const} */ (['@raft/client', 'own'])) {
      for (const plan of servicePlans(context, ['joinCluster'], kind)) yield await startService(folder, plan);
    }
  });
}
