import { compareFresh, putPoints } from '../lib/fresh.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { serviceStarts } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'The first ten seconds of writes after `joinCluster`, on the leader and on a follower, beside tuned hashicorp/raft. A window is five times `--seconds` long.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return compareFresh(context, putPoints(context.clients ?? [1, 64, 1_024], context.bytes), [
    (folder) => startHashicorp(folder, 'tuned'),
    ...serviceStarts(context, ['joinCluster'], 'own'),
    ...serviceStarts(context, ['joinCluster'], 'follower'),
  ]);
}
