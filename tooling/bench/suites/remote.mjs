import { join } from 'node:path';
import { runComparison } from '../lib/comparison.mjs';
import { etcdVersion, startEtcd } from '../subjects/etcd.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Servers, with clients in a process of their own that talk to the leader: puts and linearizable gets through `@raft/client`, beside etcd 3.5 through its Go client, at its defaults and tuned, and through `etcd3`.';

/** @param {import('../run.mjs').Context} context */
export async function run(context) {
  const { folder, log, clients = [1, 64, 256] } = context;
  log(`etcd ${await etcdVersion()}`);
  return runComparison(context, { put: clients, get: clients }, async function* () {
    yield await startEtcd(join(folder, 'defaults'), 'the Go client');
    for (const plan of servicePlans(context, ['joinCluster'], '@raft/client')) yield await startService(folder, plan);
    yield await startEtcd(join(folder, 'tuned'), 'the Go client', 'tuned');
    yield await startEtcd(join(folder, 'etcd3'), 'etcd3');
  });
}
