import { describe, expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';

const prefix = '_coordination/queue/q/';

class QueueMap extends LoneMap {
  async run(action, fields = {}) {
    return (await this.kv.txn({ then: [{ type: 'queue', queue: 'q', action, ...fields }] })).results[0];
  }

  async push(options = {}) {
    return (await this.kv.txn({ then: [{ type: 'push', queue: 'q', value: 1, ...options }] })).results[0].id;
  }

  async claim() {
    return (await this.run('claim', { count: 1, ttlMs: 1_000, worker: 'w' })).jobs;
  }

  /** Pushes and claims a job, and gives its delivery. */
  async deliver(options = {}) {
    const id = await this.push(options);
    await this.claim();
    return { id, token: this.index };
  }

  query(read, fields = {}) {
    return this.machine.query({ type: 'queue', queue: 'q', read, now: this.date, ...fields });
  }
}

describe('an idle worker', () => {
  it.each([
    ['the lease of its process', false, 5_000],
    ['idleMs if that lease is gone', true, 100],
  ])('stays registered with the queue for the duration of %s', async (_, isRevoked, endsAt) => {
    const map = new QueueMap();
    const { id: lease } = await map.kv.grant({ ttlMs: 5_000 });
    if (isRevoked) await map.kv.revoke(lease);
    await map.run('wait', { waiter: 'w', count: 1, idleMs: 100, lease });
    map.wakeAt(endsAt - 1);
    expect(map.query('status').idleWorkers).toBe(1);
    map.wakeAt(endsAt);
    expect(map.query('status').idleWorkers).toBe(0);
  });

  it.each([
    ['four others', false, 1],
    ['nobody if the job is gone', true, 5],
  ])(
    'that is woken for a job but does not claim the job in time makes the queue wake %s',
    async (_, isGone, asleep) => {
      const map = new QueueMap();
      for (const waiter of 'abcdef') await map.run('wait', { waiter, count: 1 });
      const id = await map.push();
      if (isGone) await map.run('cancel', { id });
      map.wakeAt(500);
      const { entries } = await map.kv.range({ prefix: '_coordination/queue/q/waiters/' });
      expect(entries.filter(({ value }) => !value.woken)).toHaveLength(asleep);
      expect(map.query('status')).toMatchObject({ idleWorkers: 5 });
    },
  );
});

it('a worker that was notified of a job and registers as idle again is told that the notification still stands', async () => {
  const map = new QueueMap();
  for (const waiter of 'ab') await map.run('wait', { waiter, count: 1 });
  await map.push();
  expect(await map.run('wait', { waiter: 'a', count: 1 })).toMatchObject({ woken: true });
});

it('a claim takes no further job after 1 MiB', async () => {
  const map = new QueueMap();
  for (let i = 0; i < 3; i++) await map.push({ value: 'x'.repeat(600_000) });
  expect((await map.run('claim', { count: 3, ttlMs: 1_000, worker: 'w' })).jobs.length).toBe(2);
});

it('the backoff also grows with nacks that use no attempt', async () => {
  const map = new QueueMap();
  const id = await map.push({ backoff: { delayMs: 1_000 } });
  for (const dueAt of [1_000, 2_000, 4_000]) {
    await map.claim();
    await map.run('nack', { id, token: map.index });
    expect(map.query('job', { id })).toMatchObject({ dueAt, failures: 0 });
    await map.run('retry', { id });
  }
});

it('each claim leaves the window of the rate limit at its own time', async () => {
  const map = new QueueMap();
  await map.run('configure', { rate: { limit: 2, windowMs: 320 } });
  for (map.time of [0, 100]) await map.deliver();
  for (let i = 0; i < 2; i++) await map.push();
  const claimed = [];
  for (map.time of [319, 320, 419, 420]) claimed.push((await map.claim()).length);
  expect(claimed).toEqual([0, 1, 0, 1]);
});

it('a job that a worker releases back to the queue keeps the error of its earlier failed attempt', async () => {
  const map = new QueueMap();
  const { id, token } = await map.deliver();
  await map.run('fail', { id, token, error: 'broken', delayMs: 0 });
  await map.claim();
  await map.run('release', { id, token: map.index });
  expect(map.query('job', { id })).toMatchObject({ state: 'waiting', error: 'broken' });
});

it('a delayed job is listed behind the jobs that were due before it', async () => {
  const map = new QueueMap();
  const late = await map.push({ delayMs: 10 });
  const early = await map.push();
  map.wakeAt(10);
  expect(map.query('jobs', { state: 'waiting', limit: 9 }).jobs).toMatchObject([{ id: early }, { id: late }]);
});

it("removing a queue's rate limit and setting it again resets the count of recently claimed jobs", async () => {
  const map = new QueueMap();
  const rate = { limit: 1, windowMs: 60_000 };
  await map.run('configure', { rate });
  await map.deliver();
  await map.push();
  expect(await map.claim()).toHaveLength(0);
  await map.run('configure', { rate: null });
  await map.run('configure', { rate });
  expect(await map.claim()).toHaveLength(1);
});

it.each([{ maxAgeMs: 0, maxCount: 5 }, { maxAgeMs: 0 }])(
  'the retention %j frees a custom id at once',
  async (completed) => {
    const map = new QueueMap();
    await map.run('retain', { completed });
    await map.push({ id: 'a' });
    const [{ id }] = await map.claim();
    await map.run('ack', { id, token: map.index });
    await map.push({ id: 'a' });
    expect(map.query('status')).toMatchObject({ waiting: 1, completed: 0 });
  },
);

it.each([
  ['meta/0000000000000001', { priority: 1, failures: -1 }],
  ['meta/0000000000000001', { priority: 1, error: 1 }],
  ['meta/0000000000000001', { priority: 1, unknown: {} }],
  ['settings', { paused: true, concurrency: 0 }],
  ['retention', { dead: { maxCount: 1 } }],
  ['window', [[0, '9']]],
  ['window', [[0, 9, 9]]],
  ['window', [9]],
])('a queue ignores its internal key %s if that key has the malformed value %j', async (path, value) => {
  const map = new QueueMap();
  const id = await map.push();
  await map.run('configure', { rate: { limit: 1, windowMs: 60_000 } });
  await map.kv.set(prefix + path, value);
  expect(map.query('job', { id }).priority).toBe(0);
  expect(map.query('status').retention.dead).toBeNull();
  expect(await map.claim()).toHaveLength(1);
});

it('a write that needs space evicts every key of a queue whose jobs have all completed', async () => {
  const map = new QueueMap();
  await map.run('ack', await map.deliver());
  await map.kv.setLimits({ quotaBytes: 1_000 });
  await map.kv.set('key', 1);
  expect(await map.keys()).toEqual(['key']);
});

/** The sizes decide which commands fit, so they must not change within an application version. */
it.each([
  [4, { job: 1_912, jobWithOptions: 2_369 }],
  [5, { job: 909, jobWithOptions: 1_366 }],
])('at version %i, the quota counts fixed sizes for the parts of a queue', async (version, jobs) => {
  const map = new QueueMap({ version });
  const bytes = () => map.machine.query({ type: 'usage' }).bytes;
  async function growthBy(write) {
    const before = bytes();
    await write();
    return bytes() - before;
  }
  expect({
    queue: await growthBy(() => map.run('configure', { concurrency: 9 })),
    record: await growthBy(async () => map.run('ack', await map.deliver())),
    notice: await growthBy(async () => map.run('cancel', { id: await map.push({ id: 'b' }) })),
    waiter: await growthBy(() => map.run('wait', { waiter: 'w', count: 1 })),
    job: await growthBy(() => map.push()),
    jobWithOptions: await growthBy(() => map.push({ id: 'a', group: 'g', backoff: { delayMs: 1 } })),
  }).toEqual({ queue: 6_782, record: 605, notice: 1_268, waiter: 669, ...jobs });
});

describe('the worker stops that do not count as stalls of a job', () => {
  async function stop(map, id, count, flags = {}) {
    for (let i = 0; i < count; i++) {
      await map.run('retry', { id });
      await map.claim();
      await map.run('release', { id, token: map.index, ...flags });
    }
    return map.query('job', { id });
  }

  it.each([
    [100, {}, 'stopped too often'],
    [20, { isCrash: true }, 'uncaught exception'],
  ])(
    'are limited to %i with %j, and the count is reset when the dead letter is retried',
    async (stops, flags, error) => {
      const map = new QueueMap();
      const id = await map.push({ attempts: 1 });
      expect(await stop(map, id, stops, flags)).toMatchObject({ stops, stalls: 0 });
      expect(await stop(map, id, 4, flags)).toMatchObject({ state: 'delayed', stalls: 4 });
      expect(await stop(map, id, 1, flags)).toMatchObject({ state: 'dead', error: expect.stringContaining(error) });
      expect(await stop(map, id, 1, flags)).toMatchObject({ state: 'waiting', stops: 1, stalls: 0 });
    },
  );

  it('are not counted at application version 6, so a job has its full allowance after the upgrade', async () => {
    const map = new QueueMap({ version: 6 });
    const id = await map.push();
    expect(await stop(map, id, 110)).toMatchObject({ stalls: 0 });
    await map.restart();
    map.upgrade();
    expect(await stop(map, id, 100)).toMatchObject({ stops: 100, stalls: 0 });
  });
});

it('a job is marked as suspected of crashing its worker after ten runs were interrupted by uncaught exceptions', async () => {
  const map = new QueueMap();
  const id = await map.push();
  const suspected = [];
  for (let stops = 0; stops <= 10; stops++) {
    await map.claim();
    suspected.push((await map.kv.get(`${prefix}meta/${id}`))?.value.isSuspect === true);
    await map.run('release', { id, token: map.index, isCrash: true });
    map.wakeAt(map.time + 120_000);
  }
  expect(suspected.indexOf(true)).toBe(10);
});

it("a worker's key counts as an idle worker only with a lease, which an import may have dropped", async () => {
  const map = new QueueMap();
  await map.kv.set(`${prefix}workers/imported`, { paused: false });
  await map.kv.set(`${prefix}workers/alive`, { paused: false }, { ttlMs: 5_000 });
  expect(map.query('status').idleWorkers).toBe(1);
});

it('a parked job that succeeds lets two others go at once', async () => {
  const map = new QueueMap();
  await map.kv.setLimits({ quotaBytes: 16 * 1024 * 1024 });
  for (let i = 0; i < 5; i++) {
    await map.run('release', { ...(await map.deliver()), delayMs: 1_000, error: 'RAFT_QUOTA_EXCEEDED' });
  }
  map.wakeAt(1_000);
  expect(map.query('status')).toMatchObject({ waiting: 1, delayed: 4 });
  const [{ id }] = await map.claim();
  await map.run('ack', { id, token: map.index });
  expect(map.query('status')).toMatchObject({ waiting: 2, delayed: 2 });
});
