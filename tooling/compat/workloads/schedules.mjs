import { setTimeout as sleep } from 'node:timers/promises';
import { longMs } from './recipes.mjs';

/** The retention that each round leaves in its queue. */
export const storedRetention = { completed: { maxCount: 2 }, dead: { maxCount: 1 } };

/**
 * What application version 4 of the map added to jobs. The names of a round start with its name.
 * @type {import('./index.mjs').Workload}
 */
export const schedules = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  write: async (load, node, round) => writeSchedules(load, new (await load('kv/index')).KvClient(node), round),
  queries: () => [
    { type: 'range', limit: 10_000 },
    ...['snapshot', 'log'].flatMap((queue) => [
      { type: 'queue', read: 'schedules', queue: `${queue}-reports`, limit: 100 },
      ...['waiting', 'delayed', 'active', 'dead', 'completed'].map((state) => ({
        type: 'queue',
        read: 'jobs',
        queue,
        state,
        limit: 100,
      })),
    ]),
  ],
};

/**
 * Leaves a schedule that is due in half an hour, a job that a schedule has pushed, and a queue that its retention has trimmed.
 * @param {import('../checkout.mjs').Loader} load
 * @param {import('@raft/kv').KvClient} kv
 * @param {string} name
 */
export async function writeSchedules(load, kv, name) {
  const { queue } = await load('coordination/index');
  const jobs = queue(kv, name, { ackWithinMs: longMs });
  await jobs.setRetention(storedRetention);
  for (const number of [1, 2, 3]) {
    await jobs.push(number, { id: `done-${number}` });
    await (await jobs.take()).ack({ result: number });
    await jobs.push(number, { id: `dead-${number}`, attempts: 1 });
    await (await jobs.take()).nack({ error: 'no paper' });
  }
  await jobs.push('in progress', { id: 'active', runTimeoutMs: longMs, maxStalls: 1 });
  await (await jobs.take()).progress({ page: 7 });
  await jobs.push('at a date', { id: 'dated', runAt: new Date('2200-01-01') });
  await jobs.cancel(await jobs.push('cancelled'));

  const ticks = queue(kv, `${name}-ticks`);
  await ticks.schedule('ended', '* * * * * *', 'ticked', { dedupeKey: 'once' });
  while ((await ticks.size()) === 0) await sleep(20);
  await ticks.unschedule('ended');

  const reports = queue(kv, `${name}-reports`);
  const expression = `${(new Date().getUTCMinutes() + 30) % 60} * * * *`;
  await reports.schedule('hourly', expression, { customer: 7 }, { timeZone: 'Europe/Berlin', priority: 2 });
  return { schedule: await reports.getSchedule('hourly') };
}
