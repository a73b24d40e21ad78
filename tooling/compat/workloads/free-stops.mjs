import { completeJobs, fill, makeRoom, stepsOf } from './queue-steps.mjs';

/** @typedef {import('@raft/kv').KvClient} KvClient */

const graceful = { action: 'release' };
const crash = { action: 'release', isCrash: true };
/** The ways in which the deliveries of each queue end, in turn. */
const endings = { graceful: [graceful], crash: [crash], mixed: [graceful, graceful, crash] };

/**
 * What application version 7 of the map changed: a job's free stops run out, and custom ids outlast the results of all queues.
 * The names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const freeStops = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    if (round === 'log') await exceedResultBudget(kv);
    await evictResultsBeforeIds(kv, round);
    for (const [kind, ends] of Object.entries(endings)) await stopUntilDead(kv, `${round}-${kind}`, ends);
    await stopBeforeBacklog(kv, `${round}-backlog`);
    // The second round continues the count of a job whose first stops are in the snapshot.
    if (round === 'snapshot') await stepsOf(kv, 'both-rounds').push();
    for (let i = 0; i < 5; i++) for (const end of endings.mixed) await stopOnce(kv, 'both-rounds', end);
    return {};
  },
  queries: () => [
    { type: 'range', limit: 10_000 },
    { type: 'queue', read: 'jobs', queue: 'both-rounds', state: 'waiting', limit: 100 },
    ...['snapshot', 'log'].flatMap((round) =>
      Object.keys(endings).map((kind) => ({
        type: 'queue',
        read: 'jobs',
        queue: `${round}-${kind}`,
        state: 'dead',
        limit: 100,
      })),
    ),
  ],
};

/** Interrupts the jobs that can be claimed, and returns their number. @param {KvClient} kv @param {string} queue @param {object} end */
async function stopOnce(kv, queue, end, count = 3) {
  const { send, deliver } = stepsOf(kv, queue);
  const ids = await deliver(count, end);
  // Skip the backoff, which grows to a minute.
  for (const id of ids) {
    if ((await kv.count({ prefix: `_coordination/queue/${queue}/delayed/${id}` })) > 0)
      await send({ action: 'retry', id });
  }
  return ids.length;
}

/** The first job keeps its place for a few stops, and then lets the others pass. @param {KvClient} kv @param {string} queue */
async function stopBeforeBacklog(kv, queue) {
  for (let i = 0; i < 3; i++) await stepsOf(kv, queue).push();
  for (let i = 0; i < 15; i++) await stopOnce(kv, queue, graceful, 1);
}

/**
 * Takes jobs through every stage: they become suspects, use up their free stops, and die of stalls.
 * @param {KvClient} kv
 * @param {string} queue
 * @param {object[]} ends
 */
async function stopUntilDead(kv, queue, ends) {
  for (const options of [{}, { attempts: 1 }, { maxStalls: 2 }]) await stepsOf(kv, queue).push(options);
  for (let i = 0; (await stopOnce(kv, queue, ends[i % ends.length] ?? {})) > 0; i++) {
    if (i > 400) throw new Error(`the jobs of ${queue} survive any number of stops`);
  }
}

/**
 * Exceeds the smallest budget for results, 2 MiB, while the map has room. Both queues lose results, and keep their ids.
 * @param {KvClient} kv
 */
async function exceedResultBudget(kv) {
  await kv.setLimits({ quotaBytes: 8_000_000 });
  await completeJobs(kv, 'over-budget-a', { count: 200, length: 1, isRetained: false });
  const queues = ['over-budget-a', 'over-budget-b'];
  for (const queue of queues) await completeJobs(kv, queue, { count: 70, length: 10_000, isRetained: false }, 'large');
  for (const queue of queues) await stepsOf(kv, queue).send({ action: 'removeAll', state: 'completed' });
}

/**
 * Fills the map. Version 6 spared the results of the small queues, and evicted the ids of
 * the large ones first.
 * @param {KvClient} kv
 * @param {string} round
 */
async function evictResultsBeforeIds(kv, round) {
  await kv.setLimits({ quotaBytes: (await kv.usage()).bytes + 300_000 });
  for (const { name, ...jobs } of [
    { name: 'quiet', count: 1, length: 100, isRetained: false },
    { name: 'quiet-retained', count: 1, length: 100, isRetained: true },
    { name: 'medium', count: 6, length: 500, isRetained: false },
    { name: 'ids', count: 100, length: 1, isRetained: false },
    { name: 'retained-ids', count: 150, length: 1, isRetained: true },
    { name: 'retained-results', count: 12, length: 3_000, isRetained: true },
  ]) {
    await completeJobs(kv, `${round}-${name}`, jobs);
  }
  await fill(kv);
  await makeRoom(kv);
}
