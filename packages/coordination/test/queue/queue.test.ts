import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { counter, queue, rateLimit } from '../../src/index.ts';

describe('a queue', () => {
  it('gives each job to one of many workers, across a change of leader, and ends empty', async () => {
    await using cluster = await KvCluster.start();
    const queues = cluster.followers.map((id) => queue(cluster.kv(id), 'mail'));
    const done = [];
    const abort = new AbortController();
    const workers = [...queues, ...queues, ...queues].map(async (one) => {
      for await (const job of one.jobs({ signal: abort.signal })) {
        await after(10);
        if (await job.ack()) done.push(job.value);
      }
    });
    const pushed = Array.from({ length: 30 }, (_, i) => queues[i % 2].push(i));
    await until(() => done.length > 5);
    await cluster.crash(cluster.leader);
    await until(() => done.length === 30);
    abort.abort('done');
    expect(await Promise.allSettled(workers)).toEqual(Array(6).fill({ status: 'rejected', reason: 'done' }));
    expect(done.sort((a, b) => a - b)).toEqual([...Array(30).keys()]);
    expect(new Set(await Promise.all(pushed)).size).toBe(30);
    expect(await queues[0].removeAll('completed')).toBe(30);
    expect(await cluster.kv(cluster.leader).count()).toBe(0);
  });

  it('delivers a job again that is not acknowledged in time, and refuses the late worker', async () => {
    await using cluster = await KvCluster.start(['a']);
    const jobs = queue(cluster.kv(), 'mail', { ackWithinMs: 500 });
    const id = await jobs.push(Buffer.from('bytes'));
    const first = await jobs.take();
    await after(400);
    const extendedAt = clock.now();
    expect(await first.extend()).toBe(true);
    const second = await jobs.take();
    expect(clock.now() - extendedAt).toBeGreaterThanOrEqual(500);
    expect(second).toMatchObject({ id, value: Buffer.from('bytes'), attempt: 2 });
    expect(await first.ack()).toBe(false);
    expect(await first.nack()).toBe(false);
    expect(await first.extend()).toBe(false);
    expect(await jobs.size()).toBe(1);
    expect(await second.ack()).toBe(true);
    expect(await second.ack()).toBe(false);
    expect(await jobs.size()).toBe(0);
    await expect(jobs.take({ timeoutMs: 100 })).rejects.toThrow("no job came from the queue 'mail' within 100 ms");
  });

  it('keeps the place of a job that is given back, unless it is delayed', async () => {
    await using cluster = await KvCluster.start(['a']);
    const jobs = queue(cluster.kv(), 'mail');
    for (const value of ['one', 'two']) await jobs.push(value);
    await (await jobs.take()).nack();
    const again = await jobs.take();
    await again.nack({ delayMs: 300 });
    expect(await again.ack()).toBe(false);
    expect(again).toMatchObject({ value: 'one', attempt: 2 });
    expect(await jobs.take()).toMatchObject({ value: 'two', attempt: 1 });
    expect(await jobs.take()).toMatchObject({ value: 'one', attempt: 3 });
  });
});

it('a counter gives each caller a different value', async () => {
  await using cluster = await KvCluster.start();
  const counters = cluster.ids.map((id) => counter(cluster.kv(id), 'invoices'));
  const values = await Promise.all([...counters, ...counters].map((one) => one.add()));
  expect(values.sort()).toEqual([1, 2, 3, 4, 5, 6]);
  const [one] = counters;
  await expect(one.add(0.5)).rejects.toThrow('by must be an integer');
  expect(await one.add(-2)).toBe(4);
  expect(await one.get()).toBe(4);
  expect(await one.reset()).toBe(4);
  expect(await one.get()).toBe(0);
});

it('a rate limit allows no more than its limit in any window, over all nodes', async () => {
  await using cluster = await KvCluster.start();
  const call = (id, name = 'ann') => rateLimit(cluster.kv(id), name, { limit: 3, windowMs: 1_000 });
  expect(await call('a')).toEqual({ allowed: true, remaining: 2, retryAfterMs: 0 });
  await after(900);
  const burst = async () =>
    (await Promise.all(cluster.ids.map((id) => call(id)))).filter(({ allowed }) => allowed).length;
  expect(await burst()).toBe(2);
  const { allowed, retryAfterMs } = await call('b');
  expect(allowed).toBe(false);
  expect(Math.round(retryAfterMs / 10)).toBe(10);
  expect((await call('b', 'bob')).allowed).toBe(true);
  await after(retryAfterMs + 5);
  expect(await burst()).toBe(1);
  await after(1_100);
  expect(await cluster.kv().count()).toBe(0);
});
