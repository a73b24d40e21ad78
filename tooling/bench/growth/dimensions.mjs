/** What users have more and more of, and an operation whose cost could grow with it. */
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';

/**
 * @typedef {(n: number) => Promise<unknown>} Operation
 * @typedef {(member: import('./meter.mjs').Metered, size: number, signal: AbortSignal) => Promise<Operation>} Prepare
 * @typedef {{ name: string, size: number, operation: string, times: number, prepare: Prepare }} Dimension
 */

/** Nothing expires, and no lease is renewed, during a run. */
const hourMs = 3_600_000;
const ignore = () => {};

/** @param {number} length */
const numbers = (length) => Array.from({ length }, (_, n) => n);

/** @param {number} count @param {(n: number) => unknown} make */
async function inParts(count, make) {
  for (let from = 0; from < count; from += 500)
    await Promise.all(numbers(Math.min(500, count - from)).map((n) => make(from + n)));
}

/** @param {import('@raft/kv').KvSetOptions} options @returns {Prepare} */
const keys =
  (options) =>
  async ({ kv }, size) => {
    await inParts(size, (n) => kv.set(`key/${n}`, n, options));
    return (n) => kv.set(`key/${(n * 7_919) % size}`, n, options);
  };

/** @param {(n: number) => string} keyOf @returns {Prepare} */
const watchers =
  (keyOf) =>
  async ({ kv }, size, signal) => {
    const follow = async (/** @type {number} */ n) => {
      for await (const _ of kv.watch({ key: keyOf(n), signal }));
    };
    for (const n of numbers(size)) follow(n).catch(ignore);
    return (n) => kv.set(keyOf(n % size), n);
  };

/** A random holder leaves, and another waiter joins. @param {(size: number) => number} permitsOf @returns {Prepare} */
const line =
  (permitsOf) =>
  async ({ kv, recipes, settled }, size, signal) => {
    const permits = permitsOf(size);
    /** @type {import('@raft/coordination').Held[]} */
    const holders = [];
    const options = { ttlMs: hourMs, signal };
    const acquire = () =>
      permits === 1 ? recipes.lock(kv, 'line', options) : recipes.semaphore(kv, 'line', { ...options, permits });
    const enter = () => void acquire().then((held) => holders.push(held), ignore);
    for (const n of numbers(permits + size)) {
      enter();
      if (n % 50 === 0) await settled();
    }
    return async (n) => {
      await holders.splice((n * 7_919) % permits, 1)[0]?.release();
      enter();
      while (holders.length < permits) await turn();
    };
  };

/** @param {(n: number) => import('@raft/coordination').JobOptions} optionsOf @returns {Prepare} */
const backlog =
  (optionsOf) =>
  async ({ kv, recipes }, size) => {
    const jobs = recipes.queue(kv, 'jobs');
    await inParts(size, (n) => jobs.push(n, optionsOf(n)));
    return async (n) => {
      await jobs.push(n);
      await (await jobs.take())?.ack();
    };
  };

/** @param {(n: number) => string} queueOf @returns {Prepare} */
const workers =
  (queueOf) =>
  async ({ kv, recipes }, size, signal) => {
    const queues = numbers(size).map((n) => recipes.queue(kv, queueOf(n)));
    for (const jobs of queues) {
      const worker = jobs.work(ignore, { onError: ignore });
      signal.addEventListener('abort', () => void worker.stop().catch(ignore));
    }
    return async (n) => {
      const jobs = queues[n % size];
      await jobs?.finished(await jobs.push(n));
    };
  };

/** @type {Prepare} */
async function heldLocks({ kv, recipes }, size) {
  // They are taken at different times, as the partitions of a service are.
  for (const n of numbers(size)) {
    await recipes.lock(kv, `partition-${n}`);
    await sleep(2_500 / size);
  }
  return () => sleep(1_000);
}

/** @type {Prepare} */
async function rateLimits({ kv, recipes }, size) {
  const take = (/** @type {number} */ n) =>
    recipes.rateLimit(kv, `user-${n % size}`, { limit: 1_000, windowMs: hourMs });
  await inParts(size, take);
  return take;
}

/** @type {readonly [string, number, string, number, Prepare][]} */
const table = [
  ['keys', 10_000, 'a write', 1_000, keys({})],
  ['keys with a TTL', 2_000, 'a write', 1_000, keys({ ttlMs: hourMs })],
  ['watchers of one key', 100, 'a write', 50, watchers(() => 'hot')],
  ['watchers of a key each', 500, 'a write', 1_000, watchers((n) => `key/${n}`)],
  ['waiters for a lock', 100, 'a handover', 200, line(() => 1)],
  ['permits of a semaphore, and as many waiters', 100, 'a handover', 20, line((size) => size)],
  ['held locks', 20, 'an idle second', 5, heldLocks],
  ['delayed jobs', 2_000, 'a job', 300, backlog((n) => ({ delayMs: hourMs + n }))],
  ['groups with a job each', 2_000, 'a job', 300, backlog((n) => ({ group: `group-${n}` }))],
  ['queues with a worker each', 30, 'a job', 300, workers((n) => `queue-${n}`)],
  ['workers of one queue', 30, 'a job', 300, workers(() => 'jobs')],
  ['names with a rate limit', 1_000, 'a call', 1_000, rateLimits],
];

/** @type {readonly Dimension[]} */
export const dimensions = table.map(([name, size, operation, times, prepare]) => ({
  name,
  size,
  operation,
  times,
  prepare,
}));
