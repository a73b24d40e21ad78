import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, never, quiet } from '../../support/queues.ts';

const overQuota = { code: 'RAFT_QUOTA_EXCEEDED' };
const fillTo = async ({ kv }, share) => kv.setLimits({ quotaBytes: Math.ceil((await kv.usage()).bytes / share) });

it.each([0.79, 1, 2])(
  'all jobs of a backlog that takes %d times the quota complete, although each fails on its first attempt',
  async (share) => {
    await using one = await alone();
    await one.jobs.pushMany(times(100, String));
    await fillTo(one, share);
    let sent = 0;
    const handler = async ({ id, attempt }) => {
      if (attempt === 1) throw new Error('the mail server is down');
      sent++;
      await one.kv.set(`sent/${id}`, true);
    };
    await using _ = one.jobs.work(handler, { concurrency: 20, ...quiet });
    await after(3_000);
    expect([sent, await one.jobs.size()]).toEqual([100, 0]);
  },
);

it('claims and long job errors do not reduce the quota available to writes', async () => {
  const map = new LoneMap();
  const jobs = queue(map.kv, 'q');
  await jobs.pushMany(times(20, String));
  const { bytes } = await map.kv.usage();
  await map.kv.setLimits({ quotaBytes: bytes + 201_000 });
  for (let i = 0; i < 20; i++) await (await jobs.take()).nack({ error: 'e'.repeat(2_000), delayMs: 1_000 });
  await map.restart();
  expect((await map.kv.usage()).bytes).toBeGreaterThan(bytes + 80_000);
  expect(await map.kv.usage()).toMatchObject({ countedBytes: bytes });
  await map.kv.set('large', 'x'.repeat(200_000));
});

it.each([
  [10, 40_000],
  [100, 100_000],
])(
  'on a full map, a running job may write into the space that %i jobs will free, but may not push',
  async (count, bytes) => {
    const map = new LoneMap();
    const jobs = queue(map.kv, 'q');
    await jobs.pushMany(times(count, () => 'x'.repeat(5_000)));
    await fillTo(map, 1);
    await expect(map.kv.set('a', 1)).rejects.toMatchObject(overQuota);
    await jobs.take();
    await expect(jobs.push(1)).rejects.toMatchObject(overQuota);
    await map.kv.set('a', 'x'.repeat(bytes));
    await expect(map.kv.set('b', 'x'.repeat(bytes))).rejects.toMatchObject(overQuota);
  },
);

it('jobs whose writes a full map rejects are retried only rarely, and all complete once space is freed', async () => {
  await using one = await alone({ attempts: 1 });
  await one.kv.set('large', 'x'.repeat(300_000));
  await one.jobs.pushMany(times(100, (i) => i < 80));
  await one.kv.setLimits({ quotaBytes: 200_000 });
  let runs = 0;
  const handler = async ({ id, value: writes }) => {
    runs++;
    if (writes) await one.kv.set(`sent/${id}`, true);
  };
  await using _ = one.jobs.work(handler, { concurrency: 10, ...quiet });
  await after(100);
  expect(await one.jobs.counts()).toMatchObject({ delayed: 80, waiting: 0, active: 0 });
  const { next } = await one.jobs.list('delayed', { limit: 50 });
  expect((await one.jobs.list('delayed', { after: next })).jobs).toHaveLength(30);
  await after(60_000);
  expect(runs).toBeLessThanOrEqual(110);
  await one.kv.delete('large');
  await after(11_000);
  expect(await one.kv.count('sent/')).toBe(80);
  expect(await one.jobs.status()).toMatchObject({ delayed: 0, dead: 0, failures: 0 });
});

it('all jobs of a backlog that fills the quota complete, although each handler writes a key and then fails once', async () => {
  await using one = await alone();
  await one.jobs.pushMany(times(50, String));
  await fillTo(one, 1);
  const handler = async ({ id, attempt }) => {
    await one.kv.set(`started/${id}`, true);
    if (attempt === 1) throw new Error('the mail server is down');
    await one.kv.set(`sent/${id}`, true);
  };
  await using _ = one.jobs.work(handler, quiet);
  await after(3_000);
  expect(await one.kv.count('sent/')).toBe(50);
});

it('when space is freed in a full map, blocked jobs whose writes now fit run again, and those still too large are retried only rarely', async () => {
  await using one = await alone();
  await one.kv.set('large', 'x'.repeat(300_000));
  await one.jobs.pushMany(times(40, (i) => (i < 20 ? 150_000 : 1)));
  await one.kv.setLimits({ quotaBytes: 100_000 });
  let runs = 0;
  const handler = async ({ id, value: length }) => {
    runs++;
    await one.kv.set(`started/${id}`, 'x'.repeat(length));
    await never();
  };
  const worker = one.jobs.work(handler, { concurrency: 40, ...quiet });
  await after(30_000);
  await one.kv.delete('large');
  await after(11_000);
  expect(await one.kv.count('started/')).toBe(20);
  runs = 0;
  await after(60_000);
  expect(runs).toBeLessThanOrEqual(10);
  await Promise.all([worker.stop({ timeoutMs: 1 }), after(10)]);
});
