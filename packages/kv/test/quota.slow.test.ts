import { describe, expect, it } from 'vitest';
import { times } from '../../../tooling/vitest/lists.ts';
import { LoneMap, set } from '../../../tooling/vitest/lone-map.ts';

const MiB = 1024 * 1024;
const overQuota = { code: 'RAFT_QUOTA_EXCEEDED' };
const bytesOf = (map) => map.machine.query({ type: 'usage' }).bytes;
const step = (action, fields = {}, queue = 'q') => ({ type: 'queue', queue, action, ...fields });

async function mapWith(quotaBytes: number, version?: number) {
  const map = new LoneMap({ version });
  await map.kv.setLimits({ quotaBytes });
  return map;
}

/** Repeats a step until the quota rejects it, and returns how often it fitted. */
async function fill(map, stepOf): Promise<number> {
  for (let count = 0; ; count++) {
    const error = await map.kv.txn({ then: [stepOf(count)] }).then(
      () => null,
      (thrown) => thrown,
    );
    if (error === null) continue;
    expect(error).toMatchObject(overQuota);
    expect(error.message).toContain('docs/reference/limits.md#the-quota');
    return count;
  }
}

async function claim(map, count, queue = 'q', worker = 'w') {
  const { results, index } = await map.kv.txn({ then: [step('claim', { count, ttlMs: 100, worker }, queue)] });
  return results[0].jobs.map(({ id }) => ({ id, token: index }));
}

async function takeLock(map) {
  const { id: lease } = await map.kv.grant({ ttlMs: 1_000 });
  return map.kv.set('team/_coordination/lock/clean-up/1', 'me', { lease });
}

describe.each([
  { version: 4, maxGrowth: 0 },
  { version: 5, maxGrowth: 1.11 },
  { version: 6, maxGrowth: 1.11 },
  { version: 7, maxGrowth: 1.11 },
  { version: 8, maxGrowth: 1.11 },
])('at version $version, job failures use a bounded amount of quota', ({ version, maxGrowth }) => {
  const backoff = { delayMs: 10, factor: 1.234_567_891_234_5, maxDelayMs: 1e12, jitter: 0.123_456_789_123_456 };
  const kinds = {
    plain: () => ({}),
    'with every option': (i) => ({
      group: `г${i}`.repeat(99),
      dedupeKey: `\0${i}`,
      priority: -1e9,
      attempts: 3,
      backoff,
    }),
    'in a queue with a long name': () => ({ queue: 'ü'.repeat(900) }),
  };
  const texts = ['x', '€', '\0', '💀'].map((character) => character.repeat(500));

  it.each(Object.entries(kinds))('jobs %s can fail and be retried in a full map', async (_, optionsOf) => {
    const map = await mapWith(400_000, version);
    const { queue = 'q' } = optionsOf(0);
    const count = await fill(map, (i) => ({ type: 'push', queue, value: i, ...optionsOf(i) }));
    await fill(map, (i) => set(`${i}`));
    const full = bytesOf(map);
    const expectBounded = () => {
      expect(bytesOf(map)).toBeGreaterThanOrEqual(full);
      expect(bytesOf(map)).toBeLessThanOrEqual(full * (1 + maxGrowth));
    };
    await map.kv.txn({ then: [step('configure', { rate: { limit: 1e6, windowMs: 1e9 } }, queue)] });
    for (const text of texts) {
      for (const action of ['fail', 'nack', 'release', 'time out']) {
        const jobs = await claim(map, count, queue, text);
        expect(jobs).toHaveLength(count);
        expectBounded();
        if (action !== 'time out') {
          await map.kv.txn({ then: jobs.map((job) => step(action, { ...job, error: text }, queue)) });
        }
        map.wakeAt(map.time + 1e7);
        await map.kv.txn({ then: [step('retryAll', {}, queue)] });
        expectBounded();
      }
    }
    await expect(takeLock(map)).resolves.toMatchObject({ ok: true });
  });

  it('long error texts do not use up the remaining quota', async () => {
    const map = await mapWith(MiB, version);
    await map.kv.txn({ then: times(300, (value) => ({ type: 'push', queue: 'q', value })) });
    const jobs = await claim(map, 300);
    await map.kv.txn({ then: jobs.map((job) => step('fail', { ...job, error: 'e'.repeat(2_000) })) });
    const errorOf = ({ id }) => map.machine.query({ type: 'queue', read: 'job', queue: 'q', id }).error;
    expect(errorOf(jobs[0])).toHaveLength(2_000);
    expect(errorOf(jobs[299])).toHaveLength(100);
    expect(bytesOf(map)).toBeLessThan((version === 4 ? 0.75 : 0.8) * MiB);
  });
});

describe('results', () => {
  async function finish(map, queue, count) {
    await map.kv.txn({ then: times(count, (value) => ({ type: 'push', queue, value })) });
    const jobs = await claim(map, count, queue);
    await map.kv.txn({
      then: jobs.map((job) => step('ack', { ...job, keepMs: 1e6, value: 'r'.repeat(2_000) }, queue)),
    });
  }

  it('are evicted before a write is rejected', async () => {
    const map = await mapWith(MiB);
    const empty = await mapWith(MiB);
    for (let i = 0; i < 50; i++) await finish(map, `q${i}`, 20);
    const value = (i) => set(`${i}`, 'v'.repeat(1_000));
    expect(await fill(map, value)).toBe(await fill(empty, value));
    expect(bytesOf(map)).toBeLessThanOrEqual(MiB);
  });

  it('of all queues together stay within one size limit, and busy queues do not evict the only result of a quiet queue', async () => {
    const map = await mapWith(16 * MiB);
    await finish(map, 'quiet', 1);
    for (let i = 0; i < 10; i++) await finish(map, `q${i}`, 200);
    expect(bytesOf(map)).toBeLessThanOrEqual(2 * MiB);
    expect(await map.kv.count('_coordination/queue/quiet/results/')).toBe(1);
  });
});

it.each([
  ['idle workers', (i) => step('wait', { waiter: `w${i}`, count: 1 })],
  ['queues with a worker', (i) => step('wait', { waiter: 'w', count: 1 }, `q${i}`)],
  ['paused queues', (i) => step('configure', { paused: true }, `q${i}`)],
  ['counters', (i) => ({ type: 'increment', key: `_coordination/counter/${i}/value` })],
])('%s have a bounded reserve, and leave room for locks and accepted jobs', async (_, stepOf) => {
  const map = await mapWith(50_000);
  const count = await fill(map, (value) => ({ type: 'push', queue: 'jobs', value }));
  expect(await fill(map, stepOf)).toBeGreaterThan(50);
  expect(bytesOf(map)).toBeLessThanOrEqual(50_000 + MiB / 2);
  await expect(takeLock(map)).resolves.toMatchObject({ ok: true });
  expect(await claim(map, 1_000, 'jobs')).toHaveLength(count);
});

it.each([
  ['keys with a TTL', (map, i) => map.kv.txn({ then: times(1_000, (j) => set(`${i}/${j}`, 1, { ttlMs: 10 })) })],
  ['other leases', (map) => Promise.all(times(1_000, () => map.apply({ type: 'grant', ttlMs: 10 })))],
])("a lock's lease does not wait behind a backlog of %s", async (_, addThousand) => {
  const map = new LoneMap();
  for (let i = 0; i < 10; i++) await addThousand(map, i);
  await takeLock(map);
  map.wakeAt(2_000);
  expect(await map.kv.count('team/')).toBe(0);
  expect((await map.kv.usage()).leases).toBeGreaterThan(1_000);
  expect(map.machine.nextWakeTime()).toBe(2_000);
});

describe('far above its quota', () => {
  const push = (queue, value = 1) => ({ type: 'push', queue, value });
  const finish = (map, job, queue, ...then) => map.kv.txn({ then: [step('ack', job, queue), ...then] });

  /** 2,000 jobs, which take about twice the quota. */
  async function backlog(map = new LoneMap()) {
    for (let i = 0; i < 20; i++) await map.kv.txn({ then: times(100, () => push('orders')) });
    await map.kv.setLimits({ quotaBytes: MiB });
    return map;
  }

  it.each([
    ['a lower quota', () => backlog()],
    [
      'an upgrade from version 3',
      async () => {
        const map = await backlog(new LoneMap({ version: 3 }));
        expect(bytesOf(map)).toBeLessThan(MiB);
        Object.assign(map.machine, { version: 5 });
        map.upgrade();
        return map;
      },
    ],
  ])(
    'after %s, the map rejects new pushes, but existing jobs finish even if each pushes three more jobs',
    async (_, create) => {
      const map = await create();
      expect(bytesOf(map)).toBeGreaterThan(1.5 * MiB);
      await expect(map.kv.txn({ then: [push('orders')] })).rejects.toMatchObject(overQuota);
      for (let round = 0; round < 100; round++) {
        for (const job of await claim(map, 20, 'orders')) {
          await map.kv.txn({ then: [step('progress', { ...job, value: 'x'.repeat(100) }, 'orders')] });
          await finish(map, job, 'orders', ...times(3, () => push('receipts')));
        }
        for (const job of await claim(map, 60, 'receipts')) await finish(map, job, 'receipts');
      }
      expect([await claim(map, 1, 'orders'), await claim(map, 1, 'receipts')]).toEqual([[], []]);
    },
  );

  it('the writes of finishing jobs grow the map by no more than the space reserved for jobs in total, even across a restart', async () => {
    const map = await backlog();
    const before = bytesOf(map);
    let finished = 0;
    for (const job of await claim(map, 40, 'orders')) {
      await finish(map, job, 'orders', set(`out/${job.id}`, 'x'.repeat(20_000))).then(
        () => finished++,
        (error) => expect(error).toMatchObject(overQuota),
      );
      if (finished === 10) await map.restart();
    }
    expect(finished).toBeGreaterThan(10);
    expect(bytesOf(map) - before).toBeLessThanOrEqual(MiB / 4);
  });

  it('jobs finish while locks and counters fill their reserves', async () => {
    const map = await backlog();
    for (const kind of ['lock', 'counter']) {
      await fill(map, (i) => set(`_coordination/${kind}/${i}`, 'x'.repeat(5_000)));
    }
    const [job] = await claim(map, 1, 'orders');
    const steps = [push('receipts'), push('receipts'), set('_coordination/counter/new', 'x'.repeat(6_000))];
    expect(await finish(map, job, 'orders', ...steps)).toMatchObject({ ok: true });
  });

  it('version 4 still rejects an acknowledgement that grows the map, so that its logs replay unchanged', async () => {
    const map = await backlog(new LoneMap({ version: 4 }));
    const [job] = await claim(map, 1, 'orders');
    await expect(finish(map, job, 'orders', push('receipts'))).rejects.toMatchObject(overQuota);
  });
});
