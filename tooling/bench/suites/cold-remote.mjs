import { compareFresh, putPoints } from '../lib/fresh.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { serviceStarts } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'The first ten seconds of puts through `@raft/client`, beside etcd 3.5 through its Go client. A window is five times `--seconds` long.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return compareFresh(context, putPoints(context.clients ?? [1, 64, 256], context.bytes), [
    (folder) => startEtcd(folder, 'the Go client'),
    ...serviceStarts(context, ['joinCluster'], '@raft/client'),
  ]);
}
