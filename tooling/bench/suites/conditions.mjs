import { join } from 'node:path';
import { runComparison } from '../lib/comparison.mjs';
import { Cluster, defaultStack } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'The default stack with 5 ms added to each sync, with 2 ms added to each round trip, and with five nodes, beside three nodes on this disk and loopback.';

/** @type {Record<string, import('../subjects/cluster.mjs').Conditions>} */
const variants = {
  'default stack': {},
  '5 ms disk': { syncMs: 5 },
  '2 ms network': { networkMs: 2 },
  'five nodes': { nodes: 5 },
};

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  return runComparison(context, { clients: [1, 64, 1_024], bytes: [256] }, async function* () {
    for (const [variant, conditions] of Object.entries(variants)) {
      for (const { suffix, root } of context.checkouts) {
        const name = `${variant}${suffix}`;
        const plan = { ...defaultStack, ...context.conditions, ...conditions, name, root };
        yield (await Cluster.start({ ...plan, folder: join(context.folder, name) })).subject();
      }
    }
  });
}
