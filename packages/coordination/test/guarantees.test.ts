/** The sentences under "Guaranteed" in the README that concern faults. The others are tested with their recipes. */

import { KvClient } from '@raft/kv';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../tooling/vitest/virtual-clock.ts';
import { counter, cron, elect, lock, nodeCronCoordinator, queue, rateLimit, semaphore } from '../src/index.ts';
import { instanceKv } from './support/calendar.ts';

describe.each([
  ['a lock', (kv, options) => lock(kv, 'it', options)],
  ['a semaphore', (kv, options) => semaphore(kv, 'it', { permits: 1, ...options })],
  ['an election', (kv, options) => elect(kv, 'it', options)],
])('%s', (_, acquire) => {
  it("aborts a partitioned holder's signal before the next caller acquires it, and fails transactions that use the old guard", async () => {
    await using cluster = await KvCluster.start();
    const [cut, other] = cluster.followers;
    const held = await acquire(cluster.kv(cut), { ttlMs: 1_000 });
    cluster.network.isolate(cut);
    await acquire(cluster.kv(other));
    expect(held.signal.aborted).toBe(true);
    expect((await cluster.kv(other).txn({ if: [held.guard] })).ok).toBe(false);
  });

  /** Notes each holder, which releases after a while. */
  const holdOnce = async (log, name, kv, options) => {
    await using held = await acquire(kv, options);
    log.push({ name, token: held.token });
    await after(50);
    log.push({ name: `${name} ends` });
  };

  it('has one holder at a time, in arrival order, with growing tokens; a waiter that was cut off comes last', async () => {
    await using cluster = await KvCluster.start();
    const [cut, other] = cluster.followers;
    const held = await acquire(cluster.kv(other));
    const log = [];
    const waiters = [];
    for (const [name, id] of Object.entries({ cut, first: other, second: cluster.leader })) {
      waiters.push(holdOnce(log, name, cluster.kv(id), { ttlMs: 1_000 }));
      await after(20);
    }
    cluster.network.isolate(cut);
    await after(1_500);
    cluster.network.heal();
    await after(3_000);
    expect(log).toEqual([]);
    await held.release();
    await Promise.all(waiters);
    expect(log.map(({ name }) => name)).toEqual(['first', 'first ends', 'second', 'second ends', 'cut', 'cut ends']);
    const tokens = [held.token, ...log.flatMap(({ token }) => token ?? [])];
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
  });
});

describe('a counter', () => {
  it('is never read stale, not even on a member that is cut off', async () => {
    await using cluster = await KvCluster.start();
    const [cut] = cluster.followers;
    cluster.network.isolate(cut);
    await counter(cluster.kv(cluster.leader), 'n').add();
    const read = counter(cluster.kv(cut), 'n').get();
    await after(100);
    cluster.network.heal();
    expect(await read).toBe(1);
  });

  it('counts each add once when the leader dies while it is under way', async () => {
    await using cluster = await KvCluster.start();
    const counters = cluster.followers.map((id) => counter(cluster.kv(id), 'n'));
    const { leader } = cluster;
    const values = [];
    const adding = [...counters, ...counters].map(async (one) => {
      for (let i = 0; i < 10; i++) if (values.push(await one.add()) === 9) void cluster.crash(leader);
    });
    await Promise.all(adding);
    expect(values.sort((a, b) => a - b)).toEqual(Array.from({ length: 40 }, (_, i) => i + 1));
  });
});

describe('a queue', () => {
  it('delivers the oldest job again when its worker dies, and no job after its acknowledgement', async () => {
    await using cluster = await KvCluster.start();
    const dying = cluster.leader;
    const other = cluster.followers[0];
    const [first, second] = [dying, other].map((id) => queue(cluster.kv(id), 'mail', { ackWithinMs: 300 }));
    for (const value of [1, 2, 3]) await first.push(value);
    await first.take();
    await cluster.crash(dying);
    await after(2_000);
    for (const value of [1, 2, 3]) {
      const job = await second.take();
      expect(job.value).toEqual(value);
      expect(await job.ack()).toBe(true);
    }
    await expect(second.take({ timeoutMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  });

  it('delivers a job to exactly one of several workers that call take() concurrently', async () => {
    await using cluster = await KvCluster.start();
    const takes = cluster.ids.map((id) => queue(cluster.kv(id), 'mail').take({ timeoutMs: 1_000 }));
    await queue(cluster.kv(), 'mail').push(1);
    const outcomes = await Promise.allSettled(takes);
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  it('accepts ack, but not extend or nack, after ackWithinMs has passed, if no other worker has the job', async () => {
    await using cluster = await KvCluster.start(['a']);
    const jobs = queue(cluster.kv(), 'mail', { ackWithinMs: 100 });
    await jobs.push(1);
    const job = await jobs.take();
    await after(200);
    expect(await job.extend()).toBe(false);
    expect(await job.nack()).toBe(false);
    expect(await job.ack()).toBe(true);
    expect(await jobs.size()).toBe(0);
  });
});

describe('the coordinator of node-cron', () => {
  it('lets nothing run without a quorum', async () => {
    await using cluster = await KvCluster.start(undefined, { applyTimeoutMs: 500 });
    cluster.network.isolate('a');
    await expect(nodeCronCoordinator(cluster.kv('a')).shouldRun('report:tick', 1)).rejects.toMatchObject({
      code: expect.stringMatching(/^RAFT_/),
    });
  });

  it('refuses a second run of the same tick for an hour, so that an instance whose clock is behind cannot repeat it', {
    tags: ['variant'],
  }, async () => {
    const slowly = { heartbeatIntervalMs: 10_000, electionTimeoutMinMs: 50_000, electionTimeoutMaxMs: 100_000 };
    await using cluster = await KvCluster.start(['a'], slowly);
    const claim = () => nodeCronCoordinator(cluster.kv()).shouldRun('report:tick', 30_000);
    expect(await claim()).toBe(true);
    await after(3_599_000);
    expect(await claim()).toBe(false);
  });
});

it('a rate limit holds in every window, although clocks differ and the leader dies', {
  tags: ['variant'],
}, async () => {
  await using cluster = await KvCluster.start();
  const times = [];
  const calling = cluster.followers.map(async (id, i) => {
    const wrong = { now: () => clock.now() * (1 + i), wallNow: () => clock.wallNow() + i * 86_400_000 };
    const kv = new KvClient(cluster.connection(id), { clock: { ...wrong, setTimer: clock.setTimer.bind(clock) } });
    while (times.length < 12) {
      if ((await rateLimit(kv, 'ann', { limit: 3, windowMs: 1_000 })).allowed) times.push(clock.now());
      await after(70);
    }
  });
  await until(() => times.length > 4);
  await cluster.crash(cluster.leader);
  await Promise.all(calling);
  expect(Math.min(...times.slice(3).map((time, i) => time - times[i]))).toBeGreaterThanOrEqual(1_000);
});

describe('cron', () => {
  const everySecond = '* * * * * *';

  it('runs each tick only once, even if a slow instance tries to claim the tick after another has finished running it', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const slow = instanceKv(cluster);
    const ticks = [];
    slow.grant = (options) => after(300).then(() => kv.grant(options));
    const jobs = [kv, slow].map((one) => cron(one, 'job', everySecond, ({ tick }) => ticks.push(+tick)));
    await until(() => ticks.length >= 4);
    await Promise.all(jobs.map((job) => job.stop()));
    expect(ticks).toEqual([...new Set(ticks)]);
  });

  it('starts no run on an instance that is cut off, and aborts its run before the next starts', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await KvCluster.start();
    const [cut, other] = cluster.followers;
    const log = [];
    const untilAborted = ({ signal }) => {
      log.push('starts');
      return new Promise((resolve) => signal.addEventListener('abort', () => resolve(log.push('aborted'))));
    };
    cron(cluster.kv(cut), 'job', everySecond, untilAborted, { ttlMs: 2_000, onError() {} });
    await until(() => log.length === 1);
    await using _ = cron(cluster.kv(other), 'job', everySecond, () => log.push('other'), { onError() {} });
    await after(1_500);
    cluster.network.isolate(cut);
    await until(() => log.length >= 20);
    expect(log).toEqual(['starts', 'aborted', ...Array(log.length - 2).fill('other')]);
  });
});
