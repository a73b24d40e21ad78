import { join } from 'node:path';
import { hashicorpVersion } from '../go/build.mjs';
import { runComparison } from '../lib/comparison.mjs';
import { counterStack, startStacks } from '../subjects/cluster.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about = `Libraries, with clients in the leader's process: \`joinCluster\` (also on a follower), and TCP with a counter, beside hashicorp/raft ${hashicorpVersion} with Bolt, TCP and a counter, tuned and at its defaults.`;

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 64, 1_024] } = context;
  return runComparison(context, { put: clients }, async function* () {
    yield await startHashicorp(join(folder, 'tuned'), 'tuned');
    for (const plan of servicePlans(context, ['joinCluster'], 'own')) yield await startService(folder, plan);
    for (const plan of servicePlans(context, ['joinCluster'], 'follower')) yield await startService(folder, plan);
    yield* startStacks(context, [counterStack]);
    yield await startHashicorp(join(folder, 'defaults'), 'defaults');
  });
}
