import { measureCatchUp } from '../distance/catch-up.mjs';
import { measureLatency } from '../distance/latency.mjs';
import { runAtDistance } from '../distance/setup.mjs';

/** For the list of suites and the report. */
export const about =
  'Writes and linearizable reads, alone and concurrent, on the leader and on a follower, and a catch-up: at round trips of 2 and 30 ms with slow syncs, beside the physical limit and etcd 3.5.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return runAtDistance(context, [measureLatency, measureCatchUp]);
}
