import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, mortalKv, quiet } from '../../support/queues.ts';

const add = (amount) => async (tx) => tx.set('total', ((await tx.get('total'))?.value ?? 0) + amount);

it('healthy jobs of three processes on one key lose no attempt to each other', async () => {
  await using one = await alone({ attempts: 1 });
  await one.jobs.pushMany(times(60, () => 1));
  const timeouts = [];
  for (const slowMs of [1_000, 1_200, 1_400]) {
    const pay = (tx) => add(1)(tx).then(() => after(slowMs));
    const options = { concurrency: 10, onError: (error) => timeouts.push(error) };
    queue(mortalKv(one).kv, 'q').work((job) => job.transact(pay, { timeoutMs: 10_000 }), options);
  }
  while ((await one.jobs.size()) > 0) await after(30_000);
  expect(timeouts.some(({ details }) => details.conflicts > 0)).toBe(true);
  expect(await one.jobs.status()).toMatchObject({ dead: 0, failures: 0 });
  expect((await one.kv.get('total')).value).toBe(60);
});

it.each([
  ['as it is', (error) => error],
  ['as a cause', (cause) => new Error('not paid', { cause })],
])(
  'a transaction that always conflicts uses attempts after 100 deliveries, if its error is thrown %s',
  async (_, wrap) => {
    await using one = await alone({ attempts: 2, backoff: 0 });
    const id = await one.jobs.push(1);
    const losing = async (tx) => {
      await add(1)(tx);
      await after(400);
      await one.kv.txn({ then: [{ type: 'increment', key: 'total', by: 1 }] });
    };
    const work = (job) => job.transact(losing, { timeoutMs: 1_000 }).catch((error) => Promise.reject(wrap(error)));
    await using _worker = one.jobs.work(work, quiet);
    await after(3_600_000);
    expect(await one.jobs.get(id)).toMatchObject({ state: 'dead', attempt: 102, failures: 2 });
  },
);

it.each([
  ['40 jobs', 40, (error) => error],
  ['300 jobs that throw it as a cause', 300, (cause) => new Error('not paid', { cause })],
])('a healthy job behind %s, which lose every conflict, waits for one run of each', async (_, count, wrap) => {
  await using one = await alone();
  const losing = async (tx) => {
    await add(1)(tx);
    await after(4_000);
    await one.kv.txn({ then: [{ type: 'increment', key: 'total', by: 1 }] });
  };
  await one.jobs.pushMany([...times(count, (i) => i), 'healthy']);
  const started = [];
  const handler = (job) => {
    started.push(job.value);
    return job.value === 'healthy' || job.transact(losing).catch((error) => Promise.reject(wrap(error)));
  };
  await using _worker = one.jobs.work(handler, { concurrency: 10, ...quiet });
  await after((count / 10 + 1) * 35_000);
  expect(started.indexOf('healthy')).toBe(count);
  expect(await one.jobs.status()).toMatchObject({ dead: 0, failures: 0 });
});

it.each([
  [9, 'loser'],
  [10, 'healthy'],
])("in the map's version %i, the next job after a nack for conflicts is the %s one", async (version, next) => {
  const jobs = queue(new LoneMap({ version }).kv, 'q');
  const error = new RaftError('RAFT_TIMEOUT', 'lost', { details: { conflicts: 3 } });
  await jobs.pushMany(['loser', 'healthy']);
  expect(await (await jobs.take()).nack({ error })).toBe(true);
  expect((await jobs.take()).value).toBe(next);
});
