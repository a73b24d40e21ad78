import { join } from 'node:path';
import { runComparison } from '../lib/comparison.mjs';
import { Cluster, stacksOf } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  "The default stack (gRPC, SQLite, `@raft/kv`, JSON) beside TCP, SQLite and a counter; the clients are in the leader's process.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return runComparison(context, { clients: [1, 64, 1_024], bytes: [256] }, async function* () {
    for (const [index, stack] of stacksOf(context).entries()) {
      const cluster = await Cluster.start({
        ...stack,
        ...context.conditions,
        folder: join(context.folder, `${index}`),
      });
      yield cluster.subject();
    }
  });
}
