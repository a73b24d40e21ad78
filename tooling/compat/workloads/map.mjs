import { setTimeout as sleep } from 'node:timers/promises';
import { etcdQueries, writeEtcdKeys } from './etcd.mjs';
import { longMs, writeRecipes } from './recipes.mjs';

/** @typedef {import('@raft/kv').KvClient<import('@raft/kv').JsonValue | Uint8Array>} Kv */

/** The state machine's answer to such a command is recorded. */
const rejected = () => {};

/**
 * Every command of the map, and every recipe. The keys and names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const map = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: ['log'],
  async write(load, node, round) {
    /** @type {Kv} */
    const kv = new (await load('kv/index')).KvClient(node);
    const at = `${round}/`;
    await kv.limitHistory({ maxChanges: round === 'log' ? 5_000 : 4_000, maxBytes: 1_000_000 });
    const { version: first } = await kv.set(`${at}first`, 1);
    await kv.set(`${at}first`, 2);
    // The second round compacts to the same revision, so that the history of the first stays readable.
    await kv.compact(round === 'snapshot' ? first + 1 : ((await kv.get('snapshot/first'))?.version ?? 0));
    const etcd = await writeEtcdKeys(load, node, round);
    const revisions = await writeKeys(kv, at);
    await node.apply(/** @type {never} */ ({ type: 'set', payload: { key: `${at}payload`, value: 1 } }));
    await node.apply(/** @type {never} */ ({ type: 'set', key: '' })).catch(rejected);
    await writeTransactions(kv, at);
    return { revisions, etcd, lease: await writeLeases(kv, at), ...(await writeRecipes(load, node, round)) };
  },
  queries: (node) => [
    { type: 'range', limit: 10_000 },
    { type: 'leases', after: '' },
    { type: 'history' },
    ...[0.25, 0.5, 0.75].map((part) => ({
      type: 'range',
      limit: 10_000,
      revision: Math.floor(part * node.stats().lastLogIndex),
    })),
    ...etcdQueries.map((request) => ({ type: 'etcd', request })),
  ],
};

/**
 * Returns the revisions at which `changing` became 'one', became 'two', and was deleted.
 * @param {Kv} kv
 * @param {string} at
 */
async function writeKeys(kv, at) {
  const values = [null, true, -1.5, 'größe ✓', [1, [2]], { z: 1, a: { text: 'x'.repeat(300) } }];
  await kv.setMany(values.map((value, i) => ({ key: `${at}json/${i}`, value })));
  // The order of these two differs between UTF-16 and UTF-8.
  await kv.setMany(['\u{1f600}', '\uff5e'].map((name) => ({ key: `${at}json/${name}`, value: name })));
  await kv.set(`${at}bytes`, Buffer.of(1));
  await kv.cas(`${at}bytes`, { value: Buffer.of(1) }, Buffer.of(0, 255, 10));
  await kv.cas(`${at}bytes`, { version: 0 }, 'not written');
  await kv.set(`${at}no-bytes`, Buffer.of());
  await kv.delete(`${at}json/1`, { expect: { value: false } });
  await kv.delete(`${at}absent`);
  const key = `${at}changing`;
  const one = await kv.set(key, 'one');
  const two = await kv.cas(key, { version: one.version }, 'two');
  return [one.index, two.index, (await kv.delete(key, { expect: { value: 'two' } })).index];
}

/**
 * Every kind of condition and step, both branches, and a transaction that fails after a write.
 * @param {Kv} kv
 * @param {string} at
 */
async function writeTransactions(kv, at) {
  const [prefix, key] = [`${at}txn/`, `${at}txn/number`];
  await kv.txn({
    if: [
      { key, exists: false },
      { key, version: 0 },
      { key: `${at}json/2`, op: '<', value: 0 },
      { key: `${at}json/3`, op: '>=', value: 'g' },
      { key: `${at}bytes`, value: Buffer.of(0, 255, 10) },
      { prefix, op: '<=', count: 0 },
    ],
    then: [
      { type: 'increment', key, by: 40 },
      { type: 'increment', key },
      { type: 'append', prefix: `${prefix}list/`, value: 'a' },
      { type: 'append', prefix: `${prefix}list/`, value: Buffer.of(2), ttlMs: longMs },
      ...['a', 'b', 'c'].map((name) => /** @type {const} */ ({ type: 'set', key: `${prefix}gone/${name}`, value: 1 })),
      { type: 'delete', key: `${prefix}gone/a` },
      { type: 'get', key },
      { type: 'range', prefix, reverse: true, limit: 3 },
      { type: 'count', prefix },
    ],
  });
  await kv.txn({
    if: [{ key, op: '!=', value: 41 }],
    then: [{ type: 'delete', key }],
    else: [{ type: 'deleteRange', start: `${prefix}gone/b`, end: `${prefix}gone/c` }],
  });
  await kv.deleteRange({ prefix: `${prefix}gone/` });
  const then = /** @type {const} */ ([
    { type: 'delete', key },
    { type: 'increment', key: `${at}json/3` },
  ]);
  await kv.txn({ then }).catch(rejected);
}

/**
 * A lease that lasts, one that is revoked, and a key that expires. Returns the id of the first.
 * @param {Kv} kv
 * @param {string} at
 */
async function writeLeases(kv, at) {
  const lease = await kv.grant({ ttlMs: longMs });
  for (const name of ['a', 'b', 'detached']) await kv.set(`${at}leased/${name}`, name, { lease: lease.id });
  await kv.set(`${at}leased/detached`, 'permanent');
  await lease.keepAlive();
  await kv.set(`${at}leased/ttl`, 'ttl', { ttlMs: longMs });
  const revoked = await kv.grant({ ttlMs: longMs });
  await kv.set(`${at}revoked`, 1, { lease: revoked.id });
  await revoked.revoke();
  await revoked.keepAlive().catch(rejected);
  await kv.set(`${at}revoked`, 2, { lease: revoked.id }).catch(rejected);
  await kv.set(`${at}expired`, 1, { ttlMs: 20 });
  while ((await kv.get(`${at}expired`)) !== null) await sleep(10);
  await kv.timeToLive(lease.id);
  return lease.id;
}
