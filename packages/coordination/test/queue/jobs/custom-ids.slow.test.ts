import { describe, expect, it } from 'vitest';
import { range } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { queue } from '../../../src/index.ts';
import { alone, outcomeOf, reasonOf } from '../../support/queues.ts';

const MiB = 1024 * 1024;
const hourMs = 3_600_000;
const week = { completed: { maxAgeMs: 7 * 24 * hourMs } };
const noRoomForId = { code: 'RAFT_QUOTA_EXCEEDED', message: expect.stringMatching(/custom id.*Shorten/) };

async function mapWith(quotaBytes, version = undefined) {
  const map = new LoneMap({ version });
  await map.kv.setLimits({ quotaBytes });
  return map;
}

async function complete(jobs, id, result = undefined) {
  await jobs.push(1, { id: `order-${id}` });
  await (await jobs.take()).ack({ result });
}

/** Completes jobs with new ids until a push is rejected. */
async function fillWithIds(jobs, result = undefined) {
  for (let count = 0; count < 50_000; count++) {
    const error = await outcomeOf(complete(jobs, count, result));
    if (error !== undefined) return { count, error };
  }
  throw new Error('no push was rejected');
}

/** How many of the first ids are pushed as new jobs. */
async function forgotten(jobs, count) {
  for (const id of range(count)) await jobs.push(1, { id: `order-${id}` });
  return jobs.size();
}

describe.each([{ completed: null }, week])('with the retention %j, a custom id', (retention) => {
  async function queueIn(quotaBytes) {
    const map = await mapWith(quotaBytes);
    const jobs = queue(map.kv, 'payments');
    await jobs.setRetention(retention);
    return { map, kv: map.kv, jobs };
  }

  it.each([undefined, 'x'.repeat(200)])('outlasts 12,000 later jobs', async (result) => {
    const { jobs } = await queueIn(96 * MiB);
    for (const id of range(12_000)) await complete(jobs, id, result);
    expect(await forgotten(jobs, 100)).toBe(0);
  });

  it('outlasts other keys that fill the map, and a lower quota', async () => {
    const { kv, jobs } = await queueIn(4 * MiB);
    for (const id of range(200)) await complete(jobs, id, 'x'.repeat(1_000));
    for (let i = 0; !((await outcomeOf(kv.set(`cache/${i}`, 'x'.repeat(10_000)))) instanceof Error); i++);
    await kv.setLimits({ quotaBytes: 100_000 });
    await kv.deleteAll({ prefix: 'cache/' });
    expect(await forgotten(jobs, 200)).toBe(0);
  });

  it.each([undefined, 'é'.repeat(2_000)])('that does not fit is rejected, while all else goes on', async (result) => {
    const { map, kv, jobs } = await queueIn(MiB);
    const { count, error } = await fillWithIds(jobs, result);
    expect(error).toMatchObject(noRoomForId);
    expect(count).toBeGreaterThan(MiB / 1_000);
    const before = await kv.usage();
    await map.restart();
    expect(await kv.usage()).toMatchObject({ bytes: before.bytes, countedBytes: before.countedBytes });
    expect(before.bytes).toBeLessThan((9 / 8) * MiB + 5_000);
    expect(await forgotten(jobs, count)).toBe(0);
    await kv.set('other', 'x'.repeat(100_000));
    await jobs.push('without an id');
    expect(await (await jobs.take()).ack()).toBe(true);
  });

  it('frees its room when its time is over', async () => {
    const { map, kv, jobs } = await queueIn(MiB);
    await fillWithIds(jobs);
    map.wakeAt(8 * 24 * hourMs);
    expect(await forgotten(jobs, 10)).toBe(10);
    await jobs.removeAll('waiting');
    await jobs.setRetention({ completed: null });
    map.wakeAt(9 * 24 * hourMs);
    expect((await kv.usage()).bytes).toBe(0);
  });
});

describe('when the ids have filled the map', () => {
  async function filled() {
    const map = await mapWith(MiB);
    const jobs = queue(map.kv, 'payments');
    await jobs.setRetention(week);
    return { map, jobs, ...(await fillWithIds(jobs)) };
  }

  it('a shorter retention makes room', async () => {
    const { map, jobs } = await filled();
    await jobs.setRetention({ completed: { maxAgeMs: hourMs } });
    map.wakeAt(2 * hourMs);
    await complete(jobs, 'later');
    expect((await jobs.counts()).completed).toBe(1);
  });

  it('of pushes that share a log entry, only those with a new id fail', async () => {
    const { jobs } = await filled();
    const options = [{}, {}, { id: 'new' }, { id: 'order-0' }, {}];
    const outcomes = await Promise.all(options.map((one) => outcomeOf(jobs.push(1, one))));
    const id = expect.any(String);
    expect(outcomes).toEqual([id, id, expect.objectContaining(noRoomForId), 'order-0', id]);
    expect(await jobs.size()).toBe(3);
  });

  it('a transaction with a new id changes nothing', async () => {
    const { map, jobs } = await filled();
    const then = [{ type: 'set', key: 'order', value: 1 }, jobs.pushStep(1, { id: 'new' })];
    expect(await outcomeOf(map.kv.txn({ then }))).toMatchObject(noRoomForId);
    expect(await map.kv.get('order')).toBeNull();
  });

  it("another queue's results stay", async () => {
    const { map } = await filled();
    const reports = queue(map.kv, 'reports');
    const ids: string[] = [];
    for (const n of range(40)) {
      ids.push(await reports.push(n));
      await (await reports.take()).ack({ result: 'x'.repeat(500) });
    }
    for (const id of ids) expect(await reports.finished(id)).toHaveLength(500);
  });

  it('the health says so, and what to do', async () => {
    await using one = await alone();
    await one.kv.setLimits({ quotaBytes: 200_000 });
    await fillWithIds(one.jobs);
    const { checks } = await one.cluster.nodes.get('a').healthCheck();
    const advice = { level: 'degraded', nextStep: expect.stringContaining('shorten the retention') };
    expect(checks.find(({ name }) => name === 'quota')).toMatchObject(advice);
  });
});

it('a backlog that has filled the map drains, although each job pushes one with a new id', async () => {
  const { kv } = await mapWith(MiB);
  const [orders, receipts] = [queue(kv, 'orders'), queue(kv, 'receipts')];
  for (const id of range(200)) await complete(receipts, id);
  while (!((await outcomeOf(orders.push('x'.repeat(3_000)))) instanceof Error));
  for (let left = await orders.size(); left > 0; left--) {
    await (await orders.take()).ack({ then: [receipts.pushStep(1, { id: `receipt-${left}` })] });
  }
  expect(await orders.size()).toBe(0);
});

it('a map that version 8 has filled with ids keeps them all at the upgrade, and takes other writes', async () => {
  const map = await mapWith(MiB, 8);
  const jobs = queue(map.kv, 'payments');
  await jobs.setRetention(week);
  await map.kv.set('data', 'x'.repeat(400_000));
  for (const id of range(1_500)) await complete(jobs, id, id);
  const before = await jobs.status();
  expect(before.evicted.ids).toBeGreaterThan(0);
  await map.restart();
  map.upgrade();
  await map.kv.set('other', 'x'.repeat(100_000));
  expect(await jobs.status()).toEqual(before);
  expect([await jobs.finished('order-1499'), await reasonOf(jobs.finished('order-0'))]).toEqual([1499, 'unknown']);
  expect(await outcomeOf(jobs.push(1, { id: 'new' }))).toMatchObject(noRoomForId);
});
