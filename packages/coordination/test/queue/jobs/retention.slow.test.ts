import { describe, expect, it, vi } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, outcomeOf, reasonOf } from '../../support/queues.ts';

const MiB = 1024 * 1024;
const week = { completed: { maxAgeMs: 7 * 86_400_000 } };

async function mapWith(quotaBytes, version = undefined) {
  const map = new LoneMap({ version });
  await map.kv.setLimits({ quotaBytes });
  return map;
}

/** Completes jobs with the custom ids 0, 1 and so on, and results of this length. */
async function complete(jobs, count, length = 0) {
  for (let i = 0; i < count; i++) {
    await jobs.push(i, { id: String(i) });
    await (await jobs.take()).ack({ result: 'x'.repeat(length) });
  }
}

async function isKept(jobs, id) {
  return (await jobs.get(id, { includeCompleted: true })) !== null;
}

describe('a retention', () => {
  it.each([
    [5, 40],
    [4, 20],
  ])(
    'of a week, at application version %i, keeps %i of 40 large job results in a map that has room',
    async (version, completed) => {
      const jobs = queue((await mapWith(8 * MiB, version)).kv, 'q');
      await jobs.setRetention(week);
      await complete(jobs, 40, 100_000);
      const status = await jobs.status();
      expect([status.completed, status.evicted]).toEqual([completed, undefined]);
    },
  );

  it('evicts results before custom ids, and counts the evictions', async () => {
    const map = await mapWith(MiB);
    const jobs = queue(map.kv, 'q');
    await jobs.setRetention(week);
    await complete(jobs, 40, 100_000);
    await map.restart();
    await jobs.setRetention({ dead: { maxCount: 5 } });
    expect(await jobs.status()).toMatchObject({ completed: 40, evicted: { results: 30, ids: 0 } });
    expect((await map.kv.usage()).bytes).toBeLessThanOrEqual(MiB);
    expect((await jobs.list('completed')).jobs.map(({ id }) => id)).toEqual(times(40, String));
    expect(await reasonOf(jobs.finished('0'))).toBe('dropped');
    expect(await jobs.finished('39')).toHaveLength(100_000);
    await jobs.push(0, { id: '0' });
    expect(await jobs.size()).toBe(0);
    expect([await jobs.remove('0'), await isKept(jobs, '0')]).toEqual([true, false]);
    map.wakeAt(8 * 86_400_000);
    expect(await jobs.counts()).toMatchObject({ completed: 0 });
  });

  it("at application version 6 keeps custom ids in preference to another queue's results, except the latest few", async () => {
    const { kv } = await mapWith(200_000, 6);
    const payments = queue(kv, 'payments');
    const reports = queue(kv, 'reports');
    for (const jobs of [payments, reports]) await jobs.setRetention(week);
    await complete(payments, 180);
    await complete(reports, 20, 5_000);
    expect((await payments.status()).evicted).toBeUndefined();
    const quiet = queue(kv, 'quiet');
    const id = await quiet.push(1);
    await (await quiet.take()).ack({ result: 'kept' });
    await kv.set('large', 'x'.repeat(100_000));
    expect([await isKept(payments, '0'), await isKept(payments, '179')]).toEqual([false, true]);
    expect(await quiet.finished(id)).toBe('kept');
  });

  it('that fills the map leaves the node healthy', async () => {
    await using one = await alone();
    await one.kv.setLimits({ quotaBytes: MiB });
    await one.jobs.setRetention(week);
    await complete(one.jobs, 12, 100_000);
    const node = one.cluster.nodes.get('a');
    expect((await one.kv.usage()).bytes).toBeGreaterThan(0.9 * MiB);
    expect(node.stats().stateBytes).toBeLessThan(0.1 * MiB);
    expect((await node.healthCheck()).checks.find(({ name }) => name === 'quota').level).toBe('healthy');
  });

  it.each([{ completed: null }, week])(
    "that fills the map at application version 6 evicts its own queue's records, not the results of a small queue with the retention %j",
    async (retention) => {
      const { kv } = await mapWith(300_000, 6);
      const payments = queue(kv, 'payments');
      const reports = queue(kv, 'reports');
      await payments.setRetention(week);
      await reports.setRetention(retention);
      await complete(reports, 10, 1_000);
      await complete(payments, 450);
      expect(await isKept(payments, '0')).toBe(false);
      expect(await reports.finished('0')).toHaveLength(1_000);
    },
  );

  it("that exceeds the quota is reported once to the worker's onError, and causes no duplicate completed event", async () => {
    await using one = await alone();
    await one.kv.setLimits({ quotaBytes: 100_000 });
    await one.jobs.setRetention(week);
    const onError = vi.fn();
    const completed = [];
    void outcomeOf(
      (async () => {
        for await (const { type, id } of one.jobs.events()) if (type === 'completed') completed.push(id);
      })(),
    );
    await using _ = one.jobs.work(() => 'x'.repeat(20_000), { onError });
    for (const id of times(10, String)) await one.jobs.finished(await one.jobs.push(1, { id }));
    await after(10);
    expect(onError.mock.calls).toMatchObject([[{ code: 'RAFT_QUOTA_EXCEEDED' }, undefined]]);
    expect(completed).toEqual(times(10, String));
  });
});

describe.each([
  [7, true],
  [6, false],
  [5, false],
])('at application version %i (custom ids are evicted last: %s)', (version, isLast) => {
  it.each([{ completed: null }, week])(
    'in a full map, the version decides whether custom job ids outlast the results of another queue with the retention %j',
    async (retention) => {
      const { kv } = await mapWith(MiB, version);
      const payments = queue(kv, 'payments');
      const previews = queue(kv, 'previews');
      await payments.setRetention(week);
      await previews.setRetention(retention);
      await complete(payments, 200);
      await complete(previews, 10, 1_000);
      for (let i = 0; await isKept(payments, '0'); i++) await kv.set(`data/${i}`, 'x'.repeat(10_000));
      expect((await reasonOf(previews.finished('9'))) === 'dropped').toBe(isLast);
    },
  );

  it("when job records exceed the space that all queues share, the version decides whether a large queue's custom job ids are kept", async () => {
    const { kv } = await mapWith(16 * MiB, version);
    const payments = queue(kv, 'payments');
    await complete(payments, 500);
    for (let i = 0; i < 20; i++) await complete(queue(kv, `previews-${i}`), 1, 100_000);
    expect(await isKept(payments, '0')).toBe(isLast);
  });
});

describe.each([{ completed: null }, week])(
  "when another queue's ids fill a map of version 8, a queue with %j",
  (retention) => {
    async function fullMap(version) {
      const map = await mapWith(MiB, version);
      const webhooks = queue(map.kv, 'webhooks');
      const invoices = queue(map.kv, 'invoices');
      await webhooks.setRetention(week);
      await invoices.setRetention(retention);
      await complete(webhooks, 1_600);
      expect(await isKept(webhooks, '0')).toBe(false);
      let events = 0;
      const arrive = async (count) => {
        for (let i = 0; i < count; i++) {
          await webhooks.push(i, { id: `event-${events++}` });
          await (await webhooks.take()).ack();
        }
      };
      return { map, invoices, arrive };
    }

    it('keeps its latest results, and loses the older ones', async () => {
      const { invoices, arrive } = await fullMap(8);
      await complete(invoices, 20, 1_000);
      await arrive(10);
      expect(await invoices.finished('19')).toHaveLength(1_000);
      expect(await reasonOf(invoices.finished('0'))).toBe('dropped');
    });

    it('loses its latest result at application version 7, and keeps one after the upgrade', async () => {
      const { map, invoices, arrive } = await fullMap(7);
      await complete(invoices, 1, 1_000);
      await arrive(10);
      expect(await reasonOf(invoices.finished('0'))).toBe('dropped');
      await map.restart();
      Object.assign(map.machine, { version: 8 });
      map.upgrade();
      await invoices.push(1, { id: 'later' });
      await (await invoices.take()).ack({ result: 'x'.repeat(1_000) });
      await arrive(10);
      expect(await invoices.finished('later')).toHaveLength(1_000);
    });
  },
);

it.each([
  ['large', 0, async (tenant) => tenant.setRetention(week).then(() => complete(tenant, 1, 12_000))],
  ['tiny', 900_000, async (tenant) => tenant.push(1).then(async () => (await tenant.take()).ack({ result: 1 }))],
])(
  '%s results of hundreds of queues cost a map of version 8 at most an eighth of its custom ids',
  async (_, length, use) => {
    const keptIds = async (version) => {
      const { kv } = await mapWith(4 * MiB, version);
      const webhooks = queue(kv, 'webhooks');
      await webhooks.setRetention(week);
      await complete(webhooks, 2_000);
      for (const key of 'ab') await kv.set(key, 'x'.repeat(length));
      for (let i = 0; i < 300; i++) await use(queue(kv, `tenant-${i}`));
      return (await webhooks.counts()).completed;
    };
    const before = await keptIds(7);
    expect(before).toBeGreaterThan(1_000);
    expect(await keptIds(8)).toBeGreaterThan((7 / 8) * before);
  },
);

it('the empty results of dozens of busy queues cost a map of version 8 at most an eighth of its custom ids', async () => {
  const keptIds = async (version) => {
    const { kv } = await mapWith(2 * MiB, version);
    for (const tenant of Array.from({ length: 30 }, (_, i) => queue(kv, `tenant-${i}`))) {
      await tenant.pushMany(Array.from({ length: 31 }, (_, i) => i));
      for (let i = 0; i < 30; i++) await (await tenant.take()).ack();
    }
    const webhooks = queue(kv, 'webhooks');
    await webhooks.setRetention(week);
    await complete(webhooks, 2_800);
    return (await webhooks.counts()).completed;
  };
  const before = await keptIds(7);
  expect(before).toBeLessThan(2_800);
  // The share is checked before each eviction, so it can be off by a record.
  expect(await keptIds(8)).toBeGreaterThan((7 / 8) * before - 2);
});

it("at version 8, a queue keeps its latest result when other queues' ids exceed the shared budget of a nearly empty map", async () => {
  const { kv } = await mapWith(16 * MiB, 8);
  const calls = queue(kv, 'calls');
  await complete(calls, 1, 1_000);
  for (const name of 'abcd') await complete(queue(kv, name), 1_000);
  expect(await isKept(queue(kv, 'a'), '0')).toBe(false);
  expect(await calls.finished('0')).toHaveLength(1_000);
});

it('at version 8, queues whose retention fills the map lose their custom ids, while a larger queue without a retention keeps its ids', async () => {
  const { kv } = await mapWith(MiB, 8);
  const payments = queue(kv, 'payments');
  await complete(payments, 70);
  await kv.set('data', 'x'.repeat(700_000));
  const tenants = Array.from({ length: 20 }, (_, i) => queue(kv, `tenant-${i}`));
  for (const tenant of tenants) {
    await tenant.setRetention(week);
    await complete(tenant, 25);
  }
  expect([await isKept(payments, '0'), await isKept(tenants[0], '0')]).toEqual([true, false]);
});

it('without a retention, large results do not evict custom ids', async () => {
  const jobs = queue((await mapWith(8 * MiB)).kv, 'q');
  await complete(jobs, 20, 100_000);
  expect(await jobs.counts()).toMatchObject({ completed: 20 });
  expect(await reasonOf(jobs.finished('0'))).toBe('dropped');
});
