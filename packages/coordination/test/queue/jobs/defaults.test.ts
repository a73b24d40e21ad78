/** The job options of the queue object that gets a job, which another object has pushed. */
import { expect, it } from 'vitest';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, mortalKv, never, quiet, untilAborted } from '../../support/queues.ts';

it.each([
  [{}, 1, 1],
  [{}, 2, 2],
  [{}, 8, 8],
  [{ id: 'a', group: 'g' }, 2, 2],
  [{ attempts: 3 }, 1, 3],
  [{ attempts: 3 }, 8, 3],
])('a job pushed with %j whose worker has %i attempts runs %i times', async (options, attempts, runs) => {
  await using one = await alone();
  const id = await one.jobs.push(1, options);
  const seen = [];
  const fail = ({ isLastAttempt }) => Promise.reject(new Error(seen.push([clock.now(), isLastAttempt])));
  await using _ = queue(one.kv, 'q', { attempts, backoff: 20_000 }).work(fail, quiet);
  await after(200_000);
  expect(await one.jobs.get(id)).toMatchObject({ state: 'dead', failures: runs });
  expect(seen.map(([at, isLast]) => [Math.round((at - seen[0][0]) / 20_000), isLast])).toEqual(
    Array.from({ length: runs }, (_, i) => [i, i === runs - 1]),
  );
});

it("a run ends at the runTimeoutMs of its worker's queue", async () => {
  await using one = await alone();
  const id = await one.jobs.push(1, { attempts: 1 });
  await using _ = queue(one.kv, 'q', { runTimeoutMs: 500 }).work(untilAborted, quiet);
  await after(1_000);
  expect(await one.jobs.get(id)).toMatchObject({ state: 'dead', error: expect.stringContaining('runTimeoutMs') });
});

it.each([{ attempts: 1 }, { maxStalls: 0 }])(
  'a job does not survive the crash of a worker with %j',
  async (options) => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    const { kv, kill } = mortalKv(one);
    queue(kv, 'q', options).work(never, quiet);
    await after(100);
    kill();
    await after(60_000);
    expect(await one.jobs.get(id)).toMatchObject({ state: 'dead', stalls: 1 });
  },
);

it('nack uses the attempts of the queue object that has taken the job', async () => {
  await using one = await alone();
  const id = await one.jobs.push(1);
  const taker = queue(one.kv, 'q', { attempts: 2 });
  for (const _ of [1, 2]) await (await taker.take()).nack();
  expect(await one.jobs.get(id)).toMatchObject({ state: 'dead', failures: 2 });
});

it('a job that already has the options costs no further write', async () => {
  await using one = await alone({ attempts: 1 });
  await one.jobs.push(1);
  const before = await one.kv.revision();
  await (await one.jobs.take()).nack();
  expect((await one.kv.revision()) - before).toBe(2);
});
