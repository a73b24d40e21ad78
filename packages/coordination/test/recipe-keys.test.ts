import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import {
  counter,
  elect,
  leaderOf,
  lock,
  nodeCronCoordinator,
  queue,
  rateLimit,
  semaphore,
  tryLock,
} from '../src/index.ts';
import { alone } from './support/calendar.ts';

it('each recipe keeps its keys under its kind and its name, where operators and other releases look for them', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  await Promise.all([lock(kv, 'it'), elect(kv, 'it'), semaphore(kv, 'it', { permits: 1 }), counter(kv, 'it').add()]);
  await Promise.all([queue(kv, 'it').push(1), rateLimit(kv, 'it', { limit: 1, windowMs: 900 })]);
  await nodeCronCoordinator(kv).shouldRun('it', 1);
  const kinds = (await kv.range()).entries.map(({ key }) => /^_coordination\/(.*)\/it\//.exec(key)[1]);
  expect(kinds.join(' ')).toBe('counter election lock node-cron queue rate semaphore-permits semaphore');
});

it('recipes of different kinds, and names that look like the keys of another, are independent', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const names = [
    'a/jobs',
    'a/jobs/1',
    'a/value',
    'a/1',
    'a/limit-1-per-9000ms',
    'a/',
    'a%2F',
    'a%252F',
    '/',
    '../lock/a',
    'a',
  ];
  for (const name of names) {
    await semaphore(kv, name, { permits: 1, timeoutMs: 100 });
    await elect(kv, name, { value: name, timeoutMs: 100 });
    await queue(kv, name).push(name);
    const { allowed } = await rateLimit(kv, name, { limit: 1, windowMs: 9_000 });
    expect(allowed).toBe(true);
    expect(await counter(kv, name).add()).toBe(1);
    expect((await tryLock(kv, name)) !== null).toBe(true);
  }
  for (const name of names) {
    const jobs = queue(kv, name);
    expect(await jobs.size()).toBe(1);
    expect((await jobs.take()).value).toEqual(name);
    expect((await leaderOf(kv, name)).value).toEqual(name);
  }
});

it("a number as a job's schedule stops no member, neither when it is written nor when the log is replayed", async () => {
  await using cluster = await KvCluster.start();
  const id = await queue(cluster.kv(), 'q').push('hello');
  await cluster.kv().set(`_coordination/queue/q/meta/${id}`, { schedule: 7 });
  for (const member of cluster.ids) await cluster.crash(member);
  for (const member of cluster.ids) await cluster.start(member);
  expect(await queue(cluster.kv(), 'q').take()).toMatchObject({ id, value: 'hello' });
});
