import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, quiet } from '../../support/queues.ts';

const customers = times(1_500, (i) => i);

/** Runs a job that pushes a mail for each customer, in a map that has room for about 1,200 jobs. */
async function fanOut(handler, attempts = 2) {
  await using one = await alone({ attempts, backoff: 5_000 });
  await one.kv.setLimits({ quotaBytes: 1_200_000 });
  const mails = queue(one.kv, 'mails');
  const received = customers.map(() => 0);
  mails.work(({ value }) => after(1_000).then(() => void received[value]++), { concurrency: 500, ...quiet });
  one.jobs.work((job) => handler(job, mails, one.kv), quiet);
  const id = await one.jobs.push('May');
  await after(20_000);
  return { job: await one.jobs.get(id, { includeCompleted: true }), received };
}

it("a job uses up an attempt if its handler's pushMany exceeds the quota after pushing some of the jobs", async () => {
  const { job, received } = await fanOut((_, mails) => mails.pushMany(customers));
  expect(job).toMatchObject({ state: 'dead', attempt: 2, error: expect.stringContaining('the first 1000 of 1500') });
  expect(Math.max(...received)).toBe(2);
});

it('a handler that pushes each page together with its position resumes after the map was full, and pushes each job once', async () => {
  const { job, received } = await fanOut(async (job, mails, kv) => {
    const key = `newsletters/${job.id}`;
    async function pushPage(tx) {
      const at = (await tx.get(key))?.value ?? 0;
      const page = customers.slice(at, at + 500);
      for (const customer of page) tx.add(mails.pushStep(customer));
      tx.set(key, at + page.length, { ttlMs: 30 * 86_400_000 });
      return page.length > 0;
    }
    while (await kv.transact(pushPage)) job.signal.throwIfAborted();
  });
  expect([job.state, job.attempt > 1, new Set(received)]).toEqual(['completed', true, new Set([1])]);
});

it('a job uses up no attempt if its pushMany exceeds the quota and the handler saves how far it got as progress', async () => {
  const handler = (job, mails) =>
    mails.pushMany(customers.slice(job.lastProgress ?? 0)).catch(async (error) => {
      await job.progress((job.lastProgress ?? 0) + (error.details.ids?.length ?? 0));
      throw error;
    });
  const { job, received } = await fanOut(handler, 1);
  expect([job.state, new Set(received)]).toEqual(['completed', new Set([1])]);
});

it('a job uses up an attempt if its pushMany exceeds the quota and its saved progress is the same as in the previous run', async () => {
  const { job } = await fanOut(
    (job, mails) => job.progress({ step: 'mails' }).then(() => mails.pushMany(customers)),
    1,
  );
  expect(job.state).toBe('dead');
});

it('a repeated pushMany that finds only duplicates before the map is full uses no further attempt', async () => {
  await using one = await alone({ attempts: 2, backoff: 1_000 });
  await one.kv.setLimits({ quotaBytes: 1_600_000 });
  one.jobs.work(() => queue(one.kv, 'mails').pushMany(customers, { each: (to) => ({ id: `mail-${to}` }) }), quiet);
  const id = await one.jobs.push('May');
  await after(20_000);
  expect(await one.jobs.get(id)).toMatchObject({ state: 'delayed', failures: 1 });
});

it.each([
  ['RAFT_QUOTA_EXCEEDED', 1],
  ['RAFT_TIMEOUT', 0],
])(
  'a job whose error is caused by a pushMany that failed part-way with %s uses up %i attempts',
  async (code, failures) => {
    await using one = await alone();
    const cause = new RaftError(code, 'the first job was pushed', { details: { ids: ['1'], added: 1 } });
    one.jobs.work(() => Promise.reject(new Error('no newsletter', { cause })), quiet);
    const id = await one.jobs.push(1);
    await after(100);
    expect(await one.jobs.get(id)).toMatchObject({ state: 'delayed', failures });
  },
);
