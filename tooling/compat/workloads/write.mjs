/**
 * Runs one workload with the code of a checkout, and ends by SIGKILL. It leaves a SQLite store, `expected.json`, and a backup
 * of the first round.
 *
 *   node write.mjs CHECKOUT WORKLOAD FOLDER
 */
import { createReadStream, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loaderOf } from '../checkout.mjs';
import { goldenNode } from '../stores.mjs';
import { workloadStorage, workloads } from './index.mjs';
import { recordCalls, tagged } from './recording.mjs';

/**
 * @typedef {object} ExpectedWorkload
 * @property {Record<import('./index.mjs').Round, object>} rounds  What each round returned.
 * @property {number} snapshotIndex
 * @property {number} snapshotVersion
 * @property {number} lastIndex
 * @property {import('./recording.mjs').Call[]} calls  From the first entry on.
 * @property {{ query: unknown, answer: unknown }[]} answers  At the end.
 */

const [checkout = '', name = '', folder = ''] = process.argv.slice(2);
const workload = workloads[name];
if (workload === undefined) throw new Error('usage: node write.mjs CHECKOUT WORKLOAD FOLDER');

const load = loaderOf(checkout);
const { withBackup } = await load('core/offline/backup-format');
const { Sessions } = await load('core/sessions/sessions');
const machine = await workload.machine(load);
const calls = recordCalls(machine.stateMachine);
// On a busy machine, slow entries would cause a snapshot in the round that must stay in the log.
const node = await goldenNode(load, await workloadStorage(load, folder), { ...machine, snapshotThreshold: 0 });
const backup = join(folder, 'backup');

/** @param {import('./index.mjs').Round} round */
const run = (round) => {
  // A node writes session entries of version 2 only from about 35,000 sessions on, which would take megabytes.
  const value = workload.crowdedIn.includes(round);
  Object.defineProperty(Sessions.prototype, 'shouldKeepEvicted', { value, configurable: true });
  return workload.write(load, node, round);
};

await node.start();
const snapshot = await run('snapshot');
await writeFile(backup, node.backup());
await node.compact();
const log = await run('log');

const answers = [];
for (const query of workload.queries(node)) {
  answers.push({ query, answer: tagged((await node.read(/** @type {never} */ (query))).value) });
}
const format = await withBackup(createReadStream(backup), async ({ header, snapshot: chunks }) => ({
  snapshotIndex: header.snapshot.index,
  snapshotVersion: (await chunks.next()).value[0],
}));
/** @type {ExpectedWorkload} */
const expected = { rounds: { snapshot, log }, ...format, lastIndex: node.stats().lastLogIndex, calls, answers };
writeFileSync(join(folder, 'expected.json'), JSON.stringify(expected));
process.kill(process.pid, 'SIGKILL');
