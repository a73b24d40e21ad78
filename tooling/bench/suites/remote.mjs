import { join } from 'node:path';
import { runComparison } from '../lib/comparison.mjs';
import { etcdVersion, startEtcd } from '../subjects/etcd.mjs';
import { startMapService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Servers, with clients in a process of their own that talk to the leader: writes through `@raft/client` to members as `@raft/node` starts them, beside etcd 3.5 through `etcd3`, at its defaults and tuned.';

/** @param {import('../run.mjs').Context} context */
export async function run(context) {
  const { folder, log, clients = [1, 64, 256] } = context;
  log(`etcd ${await etcdVersion()}`);
  return runComparison(context, { put: clients }, async function* () {
    yield await startEtcd(join(folder, 'defaults'), 'defaults');
    yield (await startMapService(folder)).remote;
    yield await startEtcd(join(folder, 'tuned'), 'tuned');
  });
}
