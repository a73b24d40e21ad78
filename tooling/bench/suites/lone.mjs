import { compareFresh, putPoints } from '../lib/fresh.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { startFloor } from '../subjects/floor.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { serviceStarts } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Ten writes a second in processes that have just started, without a warm-up, beside etcd 3.5 through its Go client, hashicorp/raft, and a minimal baseline in Node that sends and syncs a write. A window is five times `--seconds` long.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const points = putPoints([1], context.bytes).map((point) => ({ ...point, perSecond: 10 }));
  return compareFresh(context, points, [
    (folder) => startEtcd(folder, 'the Go client'),
    (folder) => startHashicorp(folder, 'tuned'),
    startFloor,
    ...serviceStarts(context, ['joinCluster'], 'own'),
    ...serviceStarts(context, ['joinCluster'], '@raft/client'),
  ]);
}
