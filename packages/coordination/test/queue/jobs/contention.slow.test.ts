import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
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
