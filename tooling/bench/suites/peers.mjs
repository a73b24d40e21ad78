import { join } from 'node:path';
import { hashicorpVersion } from '../hashicorp/build.mjs';
import { runComparison } from '../lib/comparison.mjs';
import { Cluster, defaultStack } from '../subjects/cluster.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';

/** For the list of suites and the report. */
export const about = `Libraries, with clients in the leader's process: the default stack, and TCP with a counter, beside hashicorp/raft ${hashicorpVersion} with Bolt, TCP and a counter, at its defaults and tuned.`;

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { folder, checkouts } = context;
  return runComparison(context, { clients: [1, 64, 256, 1_024], bytes: [256] }, async function* () {
    yield await startHashicorp(join(folder, 'tuned'), 'tuned');
    yield await startHashicorp(join(folder, 'defaults'), 'defaults');
    for (const [stack, parts] of Object.entries({ 'tcp + sqlite': {}, 'default stack': defaultStack })) {
      // The builds of one stack are neighbours, so that the machine changes least between their windows.
      for (const { suffix, root } of checkouts) {
        const name = `${stack}${suffix}`;
        const cluster = await Cluster.start({
          ...parts,
          name,
          root,
          folder: join(folder, name.replaceAll(/\W+/g, '-')),
        });
        yield cluster.subject();
      }
    }
  });
}
