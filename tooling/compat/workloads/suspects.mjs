import { setTimeout as sleep } from 'node:timers/promises';
import { longMs } from './recipes.mjs';

/**
 * What application version 5 of the map added. The names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const suspects = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    const { queue, lock } = await load('coordination/index');
    await kv.commands.raiseSequence(round === 'log' ? 2e9 : 1e9, {});
    await lock(kv, round, { ttlMs: longMs });
    await kv.transact(async (tx) => {
      const { entries } = await tx.range({ start: 'nights/a', end: 'nights/z' });
      tx.set(`nights/${round}`, entries.length);
    });
    const jobs = queue(kv, round);
    // These pushes share an entry.
    await Promise.all([1, 2, 3, 4, 5, 6].map((number) => jobs.push(number, { maxStalls: number })));
    await interruptAndStall(kv, round);
    return {};
  },
  queries: () => [
    { type: 'range', limit: 10_000 },
    { type: 'queue', read: 'sequence' },
    ...['snapshot', 'log'].flatMap((queue) =>
      ['waiting', 'delayed', 'dead'].map((state) => ({ type: 'queue', read: 'jobs', queue, state, limit: 100 })),
    ),
  ],
};

/**
 * Ends deliveries in each way that is not the job's own failure, until some jobs are suspects and some are dead.
 * @param {import('@raft/kv').KvClient} kv
 * @param {string} queue
 */
async function interruptAndStall(kv, queue) {
  /** @param {object} step */
  const send = (step) => kv.commands.queueTxn({ then: [/** @type {never} */ ({ type: 'queue', queue, ...step })] });
  const early = { action: 'release', isEarly: true };
  const ends = [early, early, { action: 'release' }, early, { action: 'excuse', isEarly: true }, undefined];
  for (const stalled of ['one', 'one', 'pass', 'one', 'one']) {
    for (const end of ends) {
      const { results, index: token } = await send({ action: 'claim', count: 2, ttlMs: 100, worker: 'w', stalled });
      for (const { id } of results[0]?.jobs ?? []) if (end !== undefined) await send({ id, token, ...end });
      if (end?.action !== 'release') await sleep(300);
    }
  }
}
