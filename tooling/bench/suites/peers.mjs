import { join } from 'node:path';
import { hashicorpVersion } from '../go/build.mjs';
import { runComparison } from '../lib/comparison.mjs';
import { compareRecords, recordTable } from '../records/comparison.mjs';
import { counterStack, startStacks } from '../subjects/cluster.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about = `Libraries, with clients in the leader's process: \`joinCluster\` (also on a follower), and TCP with a counter, beside hashicorp/raft ${hashicorpVersion} with Bolt, TCP and a counter, tuned and at its defaults. Then a definition beside the map, at 10,000 and 1,000,000 records, which needs some 8 GiB. \`--keys\` runs only those.`;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { clients = [1, 64, 1_024], keys, quick } = context;
  const libraries = keys === undefined ? await compareLibraries(context, clients) : { data: {}, tables: [] };
  const sizes = [];
  for (const records of keys ?? (quick ? [1_000] : [10_000, 1_000_000])) {
    sizes.push(await compareRecords(context, records, clients));
  }
  const recordRows = sizes.flatMap(({ rows }) => rows);
  return {
    data: { ...libraries.data, recordRows },
    tables: [...libraries.tables, recordTable(recordRows), ...sizes.flatMap(({ tables }) => tables)],
  };
}

/** @param {import('../run.mjs').Context} context @param {number[]} clients */
function compareLibraries(context, clients) {
  const { folder } = context;
  return runComparison(context, { put: clients }, async function* () {
    yield await startHashicorp(join(folder, 'tuned'), 'tuned');
    for (const plan of servicePlans(context, ['joinCluster'], 'own')) yield await startService(folder, plan);
    for (const plan of servicePlans(context, ['joinCluster'], 'follower')) yield await startService(folder, plan);
    yield* startStacks(context, [counterStack]);
    yield await startHashicorp(join(folder, 'defaults'), 'defaults');
  });
}
