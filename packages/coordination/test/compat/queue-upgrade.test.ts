import { KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';
import { alone, drain, outcomeOf, quiet } from '../support/queues.ts';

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
  await using one = await alone({ keepResultsMs: 0 });
  const { jobs, kv } = one;
  const seen = [];
  const worker = jobs.work((job) => after(seen.push(['new', job.value]) && 10));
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

it('a cluster at version 2 processes jobs and rejects new options, and its workers continue after the upgrade', async () => {
  await using cluster = new KvCluster(['a', 'b', 'c']);
  const older = Object.assign(new KvStateMachine(), { version: 2 });
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', older)]);
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion === 2);
  const [jobs, other] = ['q', 'other'].map((name) => queue(cluster.kv('a'), name, { ackWithinMs: 2_000 }));
  const seen = [];
  const handler = async ({ value, attempt }) => {
    seen.push(`${value}${attempt}`);
    await after(value === 'slow' ? 3_000 : 0);
    if (value === 'fails' && attempt === 1) throw new Error('once');
    return value;
  };
  await using _ = jobs.work(handler, { concurrency: 2, ...quiet });
  await jobs.pushMany(['slow', 'fails', 'plain']);
  await other.pushMany([1, 2]);
  const held = await other.take();
  const taken = await other.take();
  expect(await taken.extend()).toBe(true);
  expect(await taken.nack({ delayMs: 10 })).toBe(true);
  expect(await drain(other, 1)).toEqual([2]);
  const calls = [
    jobs.push(1, { delayMs: 1 }),
    jobs.pause(),
    held.ack({ result: 1 }),
    held.ack({ then: [jobs.pushStep(1)] }),
  ];
  for (const error of await Promise.all(calls.map(outcomeOf))) {
    expect(error).toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION', message: expect.stringContaining('version 3') });
  }
  expect(await held.ack({ then: [{ type: 'set', key: 'k', value: 1 }] })).toBe(true);
  await after(3_500);
  expect(await jobs.size()).toBe(0);
  expect(await other.size()).toBe(0);
  expect(seen).toEqual(['slow1', 'fails1', 'plain1', 'fails2']);

  const pushedAt = clock.now();
  await other.push('waits');
  await cluster.crash('c');
  await cluster.start('c');
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion >= 3);
  expect(await jobs.finished(await jobs.push('grouped', { group: 'g' }))).toBe('grouped');
  expect(Math.abs((await other.status()).oldestAgeMs - (clock.now() - pushedAt))).toBeLessThan(1_000);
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

it('at version 3, finished() resolves after an acknowledgement that leaves no record', async () => {
  await using cluster = new KvCluster(['a']);
  await cluster.start('a', Object.assign(new KvStateMachine(), { version: 3 }));
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion === 3);
  const jobs = queue(cluster.kv(), 'q');
  const finished = jobs.finished(await jobs.push(1));
  await (await takeAsRelease(cluster.kv())).ack();
  await expect(finished).resolves.toBeUndefined();
});

it('a cluster at version 3 processes jobs and rejects newer calls, and its workers continue after the upgrade', async () => {
  await using cluster = new KvCluster(['a', 'b', 'c']);
  const older = Object.assign(new KvStateMachine(), { version: 3 });
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', older)]);
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion === 3);
  const jobs = queue(cluster.kv('a'), 'q');
  await using _ = jobs.work((job) => (job.attempt === 1 ? job.snooze(100) : job.progress(1)), quiet);
  expect(await jobs.finished(await jobs.push(1))).toBe(false);
  const removed = await jobs.push(1, { delayMs: 60_000 });
  const waiting = outcomeOf(jobs.finished(removed));
  await after(100);
  await jobs.remove(removed);
  expect((await waiting).details.reason).toBe('removed');
  const calls = [jobs.push(1, { id: 'a' }), jobs.cancel('a'), jobs.schedule('a', '@daily', 1), jobs.events().next()];
  for (const error of await Promise.all(calls.map(outcomeOf))) {
    expect(error).toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION', message: expect.stringContaining('version 4') });
  }

  await cluster.crash('c');
  await cluster.start('c');
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion > 3);
  expect(await jobs.finished(await jobs.push(1))).toBe(true);
});
