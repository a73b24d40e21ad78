import { setTimeout as sleep } from 'node:timers/promises';
import { completeJobs, fill, makeRoom, stepsOf } from './queue-steps.mjs';
import { longMs } from './recipes.mjs';

/** @typedef {import('@raft/kv').KvClient} KvClient */

/**
 * What application version 6 of the map changed: stopped workers, and jobs in a full map. The names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const stops = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    await evictResults(kv, round);
    await parkJobs(kv, `${round}-parked`);
    await retryInSlices(kv, `${round}-bulk`);
    await stopWorkers(kv, round);
    return {};
  },
  queries: () => [
    { type: 'range', limit: 10_000 },
    ...['snapshot', 'log'].flatMap((round) =>
      ['graceful', 'crash', 'mixed'].flatMap((kind) =>
        ['waiting', 'dead'].map((state) => ({
          type: 'queue',
          read: 'jobs',
          queue: `${round}-${kind}`,
          state,
          limit: 100,
        })),
      ),
    ),
  ],
};

/**
 * Interrupts jobs until they are suspects or dead: by graceful stops, by stops after an uncaught exception, and by both.
 * @param {KvClient} kv
 * @param {string} round
 */
async function stopWorkers(kv, round) {
  const [release, excuse] = [{ action: 'release' }, { action: 'excuse' }];
  const graceful = [release, excuse, { ...release, isEarly: true }, { ...release, error: 'aborted' }];
  const crash = [release, excuse].map((end) => ({ ...end, isCrash: true }));
  for (const [kind, ends] of Object.entries({ graceful, crash, mixed: [...graceful, ...crash] })) {
    const { send, deliver, push } = stepsOf(kv, `${round}-${kind}`);
    for (const options of [{}, { attempts: 1 }, { maxStalls: 1 }, { group: 'a' }, { group: 'a' }]) await push(options);
    for (const end of [...ends, ...ends, ...ends]) {
      // An excused delivery ends when its claim expires.
      const expires = end.action === 'excuse';
      const ids = await deliver(5, end, expires ? 200 : longMs);
      if (expires) await sleep(400);
      // Skip the backoff, which grows to a minute.
      for (const id of ids) {
        if ((await kv.count({ prefix: `_coordination/queue/${round}-${kind}/delayed/${id}` })) > 0)
          await send({ action: 'retry', id });
      }
    }
  }
}

/**
 * Fills the map until it has evicted every result and id: of large and small queues, with and without a retention.
 * @param {KvClient} kv
 * @param {string} round
 */
async function evictResults(kv, round) {
  await kv.setLimits({ quotaBytes: (await kv.usage()).bytes + 300_000 });
  for (const { name, ...jobs } of [
    { name: 'ids', count: 120, length: 1, isRetained: true },
    { name: 'large', count: 20, length: 3_000, isRetained: true },
    { name: 'small', count: 3, length: 100, isRetained: true },
    { name: 'unretained', count: 20, length: 1_000, isRetained: false },
  ]) {
    await completeJobs(kv, `${round}-${name}`, jobs);
  }
  await fill(kv);
  await makeRoom(kv);
}

/** Jobs whose handlers a full map rejects are retried one at a time, until there is room. @param {KvClient} kv @param {string} queue */
async function parkJobs(kv, queue) {
  const { send, deliver, push } = stepsOf(kv, queue);
  await kv.setLimits({ quotaBytes: (await kv.usage()).bytes + 50_000 });
  for (let i = 0; i < 10; i++) await push();
  await deliver(1, { action: 'fail', isFinal: true, error: 'e'.repeat(300) });
  await fill(kv);
  await deliver(9, { action: 'release', delayMs: 200, error: 'RAFT_QUOTA_EXCEEDED' });
  await sleep(500);
  await deliver(1, { action: 'ack' });
  await deliver(1, { action: 'fail', isFinal: true, error: 'e'.repeat(300) });
  await deliver(1, { action: 'release' });
  await makeRoom(kv);
  await sleep(1_500);
  await send({ action: 'removeAll', state: 'completed' });
}

/** Retries and removes more jobs than one step may handle. @param {KvClient} kv @param {string} queue */
async function retryInSlices(kv, queue) {
  const { send, deliver, push } = stepsOf(kv, queue);
  for (let i = 0; i < 130; i++) {
    await push();
    await deliver(1, { action: 'fail', isFinal: true });
  }
  await kv.setLimits({ maxKeysVisited: 1_000 });
  await send({ action: 'retryAll' });
  for (const state of ['dead', 'dead', 'waiting']) await send({ action: 'removeAll', state });
  await kv.setLimits({ maxKeysVisited: null });
}
