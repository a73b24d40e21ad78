import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';
import { alone, drain } from '../support/queues.ts';

const prefix = '_coordination/queue/q/';

/** The reads and transactions of a worker of release 0.1.0. Gives null if it finds no job. */
async function takeAsRelease(kv, ttlMs = 30_000) {
  for (const { key, value } of (await kv.range({ prefix: `${prefix}jobs/` })).entries) {
    const [claim, attempts] = ['claims', 'attempts'].map((folder) => key.replace('jobs', folder));
    const { ok, results } = await kv.txn({
      if: [
        { key, exists: true },
        { key: claim, exists: false },
      ],
      then: [
        { type: 'increment', key: attempts },
        { type: 'set', key: claim, value: 'old:1', ttlMs },
      ],
    });
    if (!ok) continue;
    const isCurrent = [
      { key: attempts, value: results[0].value },
      { key: claim, exists: true },
      { key: claim, op: '!=', value: false },
    ];
    const run = async (then) => (await kv.txn({ if: isCurrent, then })).ok;
    const ack = () => run([key, claim, attempts].map((one) => ({ type: 'delete', key: one })));
    return { value, ack, delay: (ms) => run([{ type: 'set', key: claim, value: false, ttlMs: ms }]) };
  }
  return null;
}

it('workers of an earlier and the current release share a queue, and leave nothing behind', async () => {
  await using one = await alone();
  const { jobs, kv } = one;
  const seen = [];
  const worker = queue(kv, 'q', { keepResultsMs: 0 }).work((job) => after(seen.push(['new', job.value]) && 10));
  await jobs.pushMany(
    times(20, (i) => i),
    { each: (i) => i % 2 === 1 && { dedupeKey: `${i}`, attempts: 2 } },
  );
  for (let job = await takeAsRelease(kv); job !== null; job = await takeAsRelease(kv)) {
    await after(seen.push(['old', job.value]) && 10);
    expect(await job.ack()).toBe(true);
  }
  await worker.stop();
  expect(seen.map(([, value]) => value).sort((a, b) => a - b)).toEqual(times(20, (i) => i));
  expect(await jobs.removeAll('completed')).toBe(seen.filter(([who]) => who === 'old').length);
  await after(1_100);
  expect(new Set(seen.map(([who]) => who)).size).toBe(2);
  expect(await kv.count()).toBe(0);
});

it('a worker of the earlier release sees a delayed job when it is due, and never a grouped or dead job', async () => {
  await using one = await alone();
  const { jobs, kv } = one;
  await jobs.push('dead', { attempts: 1 });
  await (await jobs.take()).nack();
  await Promise.all([jobs.push('grouped', { group: 'g', priority: -1 }), jobs.push('delayed', { delayMs: 1_000 })]);
  expect(await takeAsRelease(kv)).toBeNull();
  await after(1_100);
  await (await takeAsRelease(kv)).delay(1_000);
  expect(await jobs.counts()).toEqual({ waiting: 1, delayed: 1, active: 0, dead: 1, completed: 0 });
  expect(await drain(jobs, 2)).toEqual(['grouped', 'delayed']);
});

it("expired claims of an earlier release's worker make a dead letter only of a job with the attempts option", async () => {
  await using one = await alone();
  await one.jobs.pushMany([2, 0], { each: (attempts) => attempts > 0 && { attempts } });
  for (let i = 0; i < 9; i++) await takeAsRelease(one.kv, 10).then(() => after(50));
  expect((await one.jobs.counts()).dead).toBe(1);
  expect(await one.jobs.take()).toMatchObject({ value: 0, attempt: 5 });
});

it('after a restore, jobs keep their states and ages', async () => {
  await using cluster = await KvCluster.start(['a']);
  const jobs = queue(cluster.followingKv(), 'q');
  const [first] = await jobs.pushMany([1, 2], { group: 'g' });
  await jobs.pause();
  await after(2_000);
  await cluster.restore(await cluster.backup());
  const third = await jobs.push(3);
  await after(1_000);
  const ages = await Promise.all([first, third].map(async (id) => clock.wallNow() - (await jobs.get(id)).pushedAt));
  expect(ages[0] >= 3_000 && ages[0] < 5_000).toBe(true);
  expect(Math.round(ages[1] / 1_000)).toBe(1);
  expect((await Promise.all([drain(jobs, 3), after(100).then(() => jobs.resume())]))[0]).toEqual([1, 2, 3]);
});

it('finished() resolves when a worker of the earlier release acknowledges the job', async () => {
  await using one = await alone();
  const finished = one.jobs.finished(await one.jobs.push(1, { id: 'own' }));
  await (await takeAsRelease(one.kv)).ack();
  await expect(finished).resolves.toBeUndefined();
});
