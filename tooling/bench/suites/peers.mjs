import { join } from 'node:path';
import { hashicorpVersion } from '../hashicorp/build.mjs';
import { runComparison } from '../lib/comparison.mjs';
import { counterStack, defaultStack, startStacks } from '../subjects/cluster.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';

/** For the list of suites and the report. */
export const about = `Libraries, with clients in the leader's process: the default stack, and TCP with a counter, beside hashicorp/raft ${hashicorpVersion} with Bolt, TCP and a counter, at its defaults and tuned.`;

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, clients = [1, 64, 256, 1_024] } = context;
  return runComparison(context, { put: clients }, async function* () {
    yield await startHashicorp(join(folder, 'tuned'), 'tuned');
    yield await startHashicorp(join(folder, 'defaults'), 'defaults');
    yield* startStacks(context, [counterStack, defaultStack]);
  });
}
