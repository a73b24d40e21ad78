/**
 * Writes one golden store with the code of a checkout, and prints what it must hold as JSON. It is a process of its own so
 * that it can end by SIGKILL.
 *
 *   node write-store.mjs CHECKOUT KIND PLACE [BACKUP]
 */
import { writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { loaderOf } from './checkout.mjs';
import { goldenNode, storageOf, storeKinds } from './stores.mjs';

/**
 * @typedef {object} Expected
 * @property {readonly import('@raft/kv').KvEntry[]} entries
 * @property {import('@raft/core').Configuration} configuration
 * @property {number} term
 * @property {number} snapshotIndex
 * @property {number} lastIndex
 * @property {{ session: import('@raft/core').SessionCommand, command: import('@raft/kv').KvCommand, result: unknown }[]} sessions
 *   Commands of client sessions with their responses: one in the snapshot, one in the log after it.
 */

const [checkout = '', name, place = '', backup] = process.argv.slice(2);
const kind = storeKinds.find((one) => one.name === name);
if (kind === undefined) throw new Error('usage: node write-store.mjs CHECKOUT KIND PLACE [BACKUP]');

const load = loaderOf(checkout);
const { MemoryNetwork, memoryStorage } = await load('core/index');
const { KvClient } = await load('kv/index');
const network = new MemoryNetwork();
const node = await goldenNode(load, await storageOf(load, kind, place), { network });
const kv = new KvClient(node);
/** @type {Expected['sessions']} */
const sessions = [];

await node.start();
await writeRound('snapshot', 2);
const { index: snapshotIndex } = await node.snapshot();
await node.compact();
await writeRound('log', 3);

/** @type {Expected} */
const expected = {
  entries: (await kv.range()).entries,
  configuration: node.configuration().configuration,
  term: node.term,
  snapshotIndex,
  lastIndex: node.stats().lastLogIndex,
  sessions,
};
writeFileSync(1, JSON.stringify(expected));
if (kind.killed) process.kill(process.pid, 'SIGKILL');
await node.stop();
if (backup !== undefined) await writeBackup(backup);
process.exit(0);

/**
 * Every kind of entry: each KV command, a session command, a barrier and a configuration change.
 * @param {string} prefix
 * @param {number} number of the learner to add
 */
async function writeRound(prefix, number) {
  const values = [null, true, -1.5, 'größe ✓', [1, [2]], { nested: { text: 'x'.repeat(300) } }];
  await kv.setMany(values.map((value, i) => ({ key: `${prefix}/${i}`, value })));
  await kv.cas(`${prefix}/1`, { value: true }, false);
  await kv.delete(`${prefix}/0`);
  const session = { id: `client-${prefix}`, sequence: 1 };
  const command = /** @type {const} */ ({ type: 'set', key: `${prefix}/once`, value: number });
  sessions.push({ session, command, result: (await node.apply(command, { session })).value });
  await node.barrier();
  const learner = await goldenNode(load, memoryStorage(), { number, network });
  await learner.start();
  await node.addNode(learner.nodeId, 'memory', number, { learner: true, metadata: { zone: prefix } });
  await kv.set('last', prefix);
}

/**
 * A backup takes a snapshot, so it is made from a copy: the golden store keeps its entries after the snapshot.
 * @param {string} file
 */
async function writeBackup(file) {
  const source = await storageOf(load, /** @type {import('./stores.mjs').StoreKind} */ (kind), place);
  const copy = memoryStorage();
  await Promise.all([source.open(), copy.open()]);
  for (const { key, value } of await source.getRange(Buffer.of(), Buffer.of(255))) await copy.set(key, value);
  await Promise.all([source.close(), copy.close()]);
  const twin = await goldenNode(load, copy);
  await twin.start();
  await writeFile(file, twin.backup());
  await twin.stop();
}
