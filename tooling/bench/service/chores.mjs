/** A member of `joinCluster` that does bulk work, and times single writes meanwhile. */
import { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { until } from '../../processes/until.mjs';
import { secret } from '../lib/secret.mjs';

const long = { timeoutMs: 300_000 };
const value = 'x'.repeat(256);
/** As many as `raft kv import` writes at once. */
const keysPerWrite = 500;

/** @type {import('@raft/node').JoinedCluster} */
let cluster;
/** @type {import('@raft/coordination').Queue<string>} */
let jobs;
/** @type {Promise<number>[]} */
let writes = [];
/** @type {NodeJS.Timeout | undefined} */
let timer;

/** @param {number} keys @param {() => { ttlMs?: number }} expiry */
async function fill(keys, expiry) {
  for (let from = 0; from < keys; from += keysPerWrite) {
    const step = { type: /** @type {const} */ ('set'), value, ...expiry() };
    await cluster.kv.txn({ then: Array.from({ length: keysPerWrite }, (_, i) => ({ ...step, key: `k/${from + i}` })) });
  }
}

const methods = {
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { root: string }} plan */
  async start({ root, id, peers, folder }) {
    const load = loaderOf(root);
    cluster = await (await load('node/index')).joinCluster({
      id,
      peers: peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`),
      dir: folder,
      secret,
      config: { observability: { logging: { level: 'error' } } },
    });
    jobs = (await load('coordination/index')).queue(cluster.kv, 'jobs');
  },
  isLeader: () => cluster.isLeader,
  /** @param {number} count */
  async write(count) {
    for (let i = 0; i < count; i++) await cluster.kv.set('probe', i);
  },
  /** Starts 100 writes a second, whether or not the earlier ones have returned. */
  beginWrites() {
    writes = [];
    const write = (at = performance.now()) =>
      writes.push(cluster.kv.set('probe', at, long).then(() => performance.now() - at));
    timer = setInterval(write, 10);
    write();
  },
  endWrites() {
    clearInterval(timer);
    return Promise.all(writes);
  },
  /** @param {number} keys */
  fill: (keys) => fill(keys, () => ({})),
  snapshot: () => cluster.snapshot(long),
  backup: async () =>
    pipeline(await cluster.backup(long), new Writable({ write: (_chunk, _encoding, done) => done() })),
  deleteAll: () => cluster.kv.deleteAll({ prefix: 'k/' }, long),
  /** Writes keys that expire together, and resolves at that time. @param {number} keys @param {number} afterMs */
  async fillExpiring(keys, afterMs) {
    const endsAt = Date.now() + Math.ceil(afterMs);
    await fill(keys, () => ({ ttlMs: Math.max(1, endsAt - Date.now()) }));
    await sleep(Math.max(0, endsAt - Date.now()));
  },
  expiry: () => until('the keys expire', async () => (await cluster.kv.count('k/')) === 0, long),
  /** @param {number} count */
  async fillDeadLetters(count) {
    await Promise.all(Array.from({ length: count }, () => jobs.push(value, { ...long, attempts: 1 })));
    const worker = jobs.work(() => Promise.reject(new Error('failed')), { concurrency: 500, onError() {} });
    await until('the jobs fail', async () => (await jobs.status()).dead === count, long);
    await worker.stop();
  },
  retryAll: () => jobs.retryAll(),
  removeAll: () => jobs.removeAll('waiting'),
};

/** @typedef {typeof methods} Methods */

serve(methods);
