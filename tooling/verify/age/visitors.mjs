/** What comes and goes in the cluster. Nothing here leaves live state behind. */
import { connect } from '@raft/client';
import { lock, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { until } from '../../processes/until.mjs';

/** @typedef {import('./random.mjs').Random} Random */

/** The lifetime of sessions, results and keys. */
export const shortLifeMs = 2_000;
/** Tombstones are dropped 50,000 at a time, so each third of the rounds must end that many sessions. */
const ordersPerRound = 2_500;

/** @param {string[]} endpoints @param {(kv: KvClient) => Promise<unknown>} use */
async function withClient(endpoints, use) {
  const node = await connect({ endpoints });
  try {
    await use(new KvClient(/** @type {import('@raft/kv').KvNode} */ (node)));
  } finally {
    await node.close();
  }
}

/** @param {KvClient} kv @param {string} key */
async function watchKey(kv, key) {
  const { index } = await kv.set(key, 1, { ttlMs: shortLifeMs });
  for await (const _ of kv.watch({ prefix: key, from: index })) break;
}

/** The second caller has to wait. @param {KvClient} kv @param {string} name */
async function contendForLock(kv, name) {
  await Promise.all([1, 2].map(async () => (await lock(kv, name)).release()));
}

/** @param {KvClient} kv @param {Random} random */
async function runJobs(kv, random) {
  const jobs = queue(kv, random.name(), { keepResultsMs: shortLifeMs });
  const worker = jobs.work(({ value }) => value, { concurrency: 4 });
  const run = async () => {
    const id = random.name();
    await jobs.push(id, { id, group: random.name(), dedupeKey: random.name() });
  };
  await Promise.all(Array.from({ length: 4 }, run));
  await until('the jobs are done', async () => (await jobs.size()) === 0, { everyMs: 20 });
  await worker.stop();
}

/** @param {KvClient} kv @param {Random} random */
const useFeatures = (kv, random) =>
  Promise.all([watchKey(kv, random.name()), contendForLock(kv, random.name()), runJobs(kv, random)]);

/**
 * Uses each feature on a member's own client, which stays, and on a remote one, which closes with a watch open and a lock held.
 * @param {string[]} endpoints
 * @param {KvClient} own
 * @param {Random} random
 */
export async function visit(endpoints, own, random) {
  const remotely = async (/** @type {KvClient} */ kv) => {
    const abandoned = kv.watch({ prefix: random.name() });
    abandoned.next().catch(() => {});
    const held = await lock(kv, random.name());
    // Otherwise the client would wait for this holder before it closes.
    held.signal.addEventListener('abort', () => void held.release().catch(() => {}));
    await useFeatures(kv, random);
  };
  await Promise.all([useFeatures(own, random), withClient(endpoints, remotely)]);
}

/**
 * Each order has a session of its own. The orders also fill the 20,000 changes that the map's history keeps at any age.
 * @param {import('../../vitest/embedded-member.mjs').MapNode} node
 * @param {Random} random
 */
export async function bookOrders(node, random) {
  const book = () =>
    node.apply({ type: 'set', key: 'order', value: 1 }, { session: { id: random.name(), sequence: 1 } });
  await Promise.all(Array.from({ length: ordersPerRound }, book));
}
