import { setTimeout as sleep } from 'node:timers/promises';
import { writeAtLimits } from './limits.mjs';
import { longMs } from './recipes.mjs';
import { writeUsers } from './users.mjs';

/** @typedef {import('@raft/kv').KvClient} Kv */
/** @typedef {typeof import('@raft/coordination')} Recipes */

/**
 * What application version 3 of the map added: jobs in every state, users and limits. The names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const jobs = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    const recipes = await load('coordination/index');
    await writeAtLimits(node, kv, round);
    await writeLargeValues(node, kv, round);
    await recipes.rateLimit(kv, round, { limit: 1_000, windowMs: longMs, cost: 999 });
    await writeQueueSettings(recipes, kv, round);
    await recipes.queue(kv.namespace(`${round}/tenant/`), 'mails').push('in a namespace');
    return { ...(await writeUsers(load, node, round)), jobIds: await writeJobs(recipes, kv, round) };
  },
  queries: () => [
    { type: 'range', limit: 10_000 },
    { type: 'range', prefix: 'log/large/', values: 'text' },
    { type: 'leases', after: '' },
    { type: 'access' },
    { type: 'queue', read: 'queues', now: 0 },
    ...['snapshot', 'log'].flatMap((queue) =>
      ['waiting', 'delayed', 'active', 'dead'].map((state) => ({
        type: 'queue',
        read: 'jobs',
        queue,
        state,
        limit: 100,
      })),
    ),
  ],
};

/**
 * Each job's value says what became of it. Returns the ids by those values.
 * @param {Recipes} recipes
 * @param {Kv} kv
 * @param {string} name
 */
async function writeJobs({ queue }, kv, name) {
  const jobs = queue(kv, name, { ackWithinMs: longMs, keepResultsMs: longMs });
  /** @type {Record<string, string>} */
  const ids = {};
  /** @type {(value: string, options?: Parameters<typeof jobs.push>[1]) => Promise<string>} */
  const push = async (value, options) => (ids[value] = await jobs.push(value, options));
  /** @param {Parameters<typeof push>} job */
  const deliver = (...job) => push(...job).then(() => jobs.take());

  await (await deliver('done')).ack({ result: { sent: true }, then: [{ type: 'increment', key: `${name}/done` }] });
  await (await deliver('dead', { attempts: 1 })).nack({ error: 'no such mailbox' });
  await (await deliver('failed', { attempts: 3, backoff: longMs })).nack({ error: 'try later' });
  await (await deliver('active')).extend();
  await deliver('first of its group', { group: 'g' });
  await push('second of its group', { group: 'g' });
  await push('timed out');
  await queue(kv, name, { ackWithinMs: 200 }).take();
  while ((await jobs.counts()).active > 2) await sleep(10);
  await push('delayed', { delayMs: longMs });
  await push('last', { priority: -1 });
  await push('deduplicated', { dedupeKey: 'once' });
  await push('urgent', { priority: 5 });
  await jobs.remove(await push('removed'));
  return ids;
}

/**
 * A paused queue, one that has used up its rate, and one with an idle worker.
 * @param {Recipes} recipes
 * @param {Kv} kv
 * @param {string} name
 */
async function writeQueueSettings({ queue }, kv, name) {
  const paused = queue(kv, `${name}-paused`);
  await paused.pause();
  await paused.push('paused');
  const limited = queue(kv, `${name}-limited`);
  await limited.setLimits({ concurrency: 2, rate: { limit: 1, windowMs: longMs } });
  await limited.pushMany(['within the rate', 'beyond the rate']);
  await (await limited.take()).ack();
  const idle = queue(kv, `${name}-idle`);
  idle.work(() => {});
  while ((await idle.status()).idleWorkers === 0) await sleep(5);
}

/**
 * The log stores a large value beside its command, and the CLI writes JSON as text.
 * @param {import('./index.mjs').GoldenNode} node
 * @param {Kv} kv
 * @param {string} round
 */
async function writeLargeValues(node, kv, round) {
  await kv.set(`${round}/large/text`, 'größe '.repeat(12_000));
  await kv.set(`${round}/large/bytes`, /** @type {never} */ (Buffer.alloc(70_000, 254)));
  const step = { type: 'set', key: `${round}/large/exact`, value: '{ "n": 1.0 }', encoding: 'json' };
  await node.apply(/** @type {never} */ ({ type: 'txn', then: [step] }));
}
