import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { directOnly } from '../../../tooling/vitest/forms.ts';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock, timersThatKeepAlive, until, whileTimeStands } from '../../../tooling/vitest/virtual-clock.ts';
import {
  campaign,
  cron,
  elect,
  lock,
  queue,
  readWriteLock,
  semaphore,
  tryLock,
  watchLeader,
  withLock,
} from '../src/index.ts';

/** A cluster in which one member is going to stop, and another takes over. */
async function deploy(role = 'follower') {
  const cluster = await KvCluster.start();
  const id = role === 'leader' ? cluster.leader : cluster.followers[0];
  const other = cluster.followers[1];
  return Object.assign(cluster, {
    id,
    old: cluster.kv(id),
    next: cluster.kv(other),
    stop: (options) => cluster.nodes.get(id).stop(options),
  });
}

async function timed(promise) {
  const start = clock.now();
  await promise;
  return clock.now() - start;
}

const aborted = (signal) => (signal.aborted ? undefined : once(signal, 'abort'));

/** Each waits for something that only one process can have, and that lasts 10 s without a renewal. */
const holders = {
  lock: (kv) => lock(kv, 'x'),
  permit: (kv) => semaphore(kv, 'x', { permits: 1 }),
  leadership: (kv) => elect(kv, 'x'),
  'write lock': (kv) => readWriteLock(kv, 'x').write(),
  async job(kv) {
    const jobs = queue(kv, 'q', { ackWithinMs: 10_000 });
    await jobs.push(1, { dedupeKey: 'x' });
    return { release: (await jobs.take()).nack };
  },
  async lease(kv) {
    const lease = await kv.grant({ ttlMs: 10_000, renew: true });
    while (!(await kv.cas('x', { version: 0 }, 1, { lease: lease.id })).ok) await after(200);
    return { release: lease.revoke };
  },
};

describe.each(Object.entries(holders))('a %s that is in use at a stop', (_, acquire) => {
  it('passes to the next waiter when its holder releases it, and not before', async () => {
    await using cluster = await deploy();
    const held = await acquire(cluster.old);
    const next = acquire(cluster.next);
    const stopped = cluster.stop();
    expect(await Promise.race([next, after(3_000)])).toBeUndefined();
    await held.release();
    expect(await timed(Promise.all([next, stopped]))).toBeLessThan(500);
  });

  it('is left to expire after timeoutMs', async () => {
    await using cluster = await deploy();
    await acquire(cluster.old);
    const next = timed(acquire(cluster.next));
    expect(await timed(cluster.stop({ timeoutMs: 1_000 }))).toBeLessThan(1_500);
    expect(await next).toBeGreaterThan(9_500);
  });
});

describe('a graceful stop', () => {
  it.each([
    [5, { completed: 1, waiting: 0 }],
    [100, { completed: 0, waiting: 1 }],
  ])('leaves a job of %i s that follows the signal of an earlier lock with %o', async (seconds, status) => {
    await using cluster = await deploy();
    const held = await lock(cluster.old, 'x');
    const released = aborted(held.signal).then(() => held.release());
    queue(cluster.old, 'q').work(async () => {
      for (let i = 0; i < seconds && !held.signal.aborted; i++) await after(1_000);
    });
    await queue(cluster.next, 'q').push(1);
    await after(500);
    await Promise.all([cluster.stop(), released]);
    expect(await queue(cluster.next, 'q').status()).toMatchObject(status);
  });

  it('does not wait for a job whose claim has expired', async () => {
    await using cluster = await deploy();
    await holders.job(cluster.old);
    await after(10_000);
    expect(await timed(cluster.stop())).toBeLessThan(500);
  });

  it.each(['leader', 'follower'])(
    'of a %s aborts the signals of its lock holders first, and releases their locks and leases after releaseAfterMs',
    async (role) => {
      await using cluster = await deploy(role);
      const kinds = [lock, elect, (kv, name) => semaphore(kv, name, { permits: 1 })];
      const held = await Promise.all(kinds.map((acquire) => acquire(cluster.old, 'x')));
      const lease = await cluster.old.grant({ ttlMs: 60_000, renew: true });
      await cluster.old.set('instances/old', 1, { lease: lease.id });
      await cluster.old.set('cache', 1, { ttlMs: 60_000 });
      const successors = kinds.map((acquire, i) => acquire(cluster.next, 'x').then(() => held[i].signal.aborted));
      await after(100);
      const stopped = cluster.stop({ releaseAfterMs: 500 });
      expect(await Promise.race([...successors, after(400)])).toBeUndefined();
      expect([...held, lease].map((one) => one.isHeld())).toEqual([false, false, false, false]);
      expect(await timed(Promise.all(successors))).toBeLessThan(500);
      expect(await Promise.all(successors)).toEqual([true, true, true]);
      await stopped;
      expect(await cluster.next.get('instances/old')).toBeNull();
      expect((await cluster.next.get('cache')).value).toBe(1);
      await Promise.all([held[0].release(), lease.revoke()]);
    },
  );

  it('leaves a lock held during releaseAfterMs, and finishes as soon as the holder releases the lock', async () => {
    await using cluster = await deploy();
    const held = await lock(cluster.old, 'x', { ttlMs: 1_000 });
    const next = lock(cluster.next, 'x');
    const stopped = cluster.stop({ releaseAfterMs: 20_000 });
    expect(await Promise.race([next, after(8_000)])).toBeUndefined();
    expect((await cluster.old.txn({ if: [held.guard], then: [{ type: 'set', key: 'k', value: 1 }] })).ok).toBe(true);
    await held.release();
    expect(await timed(Promise.all([next, stopped]))).toBeLessThan(500);
  });

  it('takes no new work, and removes its waiters from the line', async () => {
    await using cluster = await deploy();
    await using _held = await lock(cluster.next, 'x');
    const waiting = [lock(cluster.old, 'x'), queue(cluster.old, 'q').take()].map((one) => one.catch((error) => error));
    const own = await lock(cluster.old, 'y');
    const stopped = cluster.stop();
    await after(1);
    const late = [lock, tryLock, elect].map((acquire) => acquire(cluster.old, 'z').catch((error) => error));
    for (const error of await Promise.all([...waiting, ...late])) expect(error.code).toBe('RAFT_STOPPED');
    await own.release();
    await stopped;
    expect(await cluster.next.count('_coordination/')).toBe(1);
  });

  const handlers = {
    withLock: (kv, work) => withLock(kv, 'x', ({ signal }) => work(signal), { ttlMs: 2_000 }),
    cron: (kv, work) => void cron(kv, 'x', '* * * * * *', ({ signal }) => work(signal), { ttlMs: 2_000 }),
    async campaign(kv, work) {
      for await (const { signal } of campaign(kv, 'x', { ttlMs: 2_000 })) await work(signal);
    },
  };

  it.each(Object.keys(handlers))(
    'waits for a handler of %s, even beyond the TTL, and only then does a successor start',
    async (kind) => {
      await using cluster = await deploy();
      const log = [];
      const done = handlers[kind](cluster.old, async (signal) => {
        log.push('started');
        await Promise.all([aborted(signal), after(4_000)]);
        log.push('finished');
      });
      await until(() => log.length > 0);
      handlers[kind](cluster.next, () => new Promise(() => log.push('successor')));
      // The signal of a cron run aborts only at the timeout.
      expect(await timed(cluster.stop())).toBeLessThan(kind === 'cron' ? 5_500 : 4_500);
      await until(() => log.length === 3, { withinMs: 1_100 });
      expect(await done).toBeUndefined();
      expect(log).toEqual(['started', 'finished', 'successor']);
    },
  );

  it.each(Object.keys(handlers))(
    'leaves the lease of a %s that hangs to expire, even with releaseAfterMs',
    async (kind) => {
      await using cluster = await deploy();
      const log = [];
      handlers[kind](cluster.old, () => new Promise(() => log.push('started')));
      await until(() => log.length > 0);
      await lock(cluster.old, 'other');
      handlers[kind](cluster.next, () => new Promise(() => log.push('successor')));
      const stopMs = await timed(cluster.stop({ timeoutMs: 1_000, releaseAfterMs: 0 }));
      expect(stopMs).toBeLessThan(kind === 'cron' ? 2_000 : 1_500);
      expect(await tryLock(cluster.next, 'other')).not.toBeNull();
      await after(1_000);
      expect(log).toEqual(['started']);
      await until(() => log.length === 2, { withinMs: 3_000 });
    },
  );

  it('keeps a lock that a running handler has taken itself', async () => {
    await using cluster = await deploy();
    let isRunning = false;
    void withLock(cluster.old, 'outer', async () => {
      await lock(cluster.old, 'inner');
      isRunning = true;
      await after(3_000);
      isRunning = false;
    });
    await until(() => isRunning);
    void cluster.stop({ releaseAfterMs: 0 });
    await lock(cluster.next, 'inner');
    expect(isRunning).toBe(false);
  });

  it('with releaseAfterMs requeues a job from take(), but lets a jobs() loop finish its current job', async () => {
    await using cluster = await deploy();
    const old = queue(cluster.old, 'q');
    const next = queue(cluster.next, 'q');
    for (const value of ['taken', 'in the loop', 'waiting']) await old.push(value);
    await old.take();
    const log = [];
    const loop = (async () => {
      for await (const job of old.jobs()) {
        log.push(job.value);
        await after(2_000);
        log.push(await job.ack());
      }
    })();
    await until(() => log.length > 0);
    await Promise.all([cluster.stop({ releaseAfterMs: 500 }), loop]);
    const rest = [await next.take({ timeoutMs: 500 }), await next.take({ timeoutMs: 500 })];
    expect(log).toEqual(['in the loop', true]);
    expect(rest.map((job) => job.value)).toEqual(['taken', 'waiting']);
  });

  const loops = (kv) => [
    kv.watch({ prefix: '' }),
    kv.watchBatches({ prefix: '', initial: true }),
    watchLeader(kv, 'x'),
    campaign(kv, 'x'),
    queue(kv, 'q').jobs(),
  ];
  const drain = async (loop) => {
    for await (const _ of loop);
  };

  it('ends every loop without an error, unlike a crash', async () => {
    await using cluster = await deploy();
    await elect(cluster.kv(cluster.leader), 'x');
    const [stopped, crashed] = [cluster.old, cluster.next].map((kv) => Promise.allSettled(loops(kv).map(drain)));
    await after(100);
    await cluster.stop();
    await cluster.crash(cluster.followers[1]);
    expect((await stopped).map(({ status }) => status)).toEqual(Array(5).fill('fulfilled'));
    expect((await crashed).map(({ reason }) => reason.code)).toEqual(Array(5).fill('RAFT_STOPPED'));
    await expect(async () => cluster.old.watch({ prefix: '' }).next()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });

  it.each([
    [{}, 5_500],
    [{ releaseAfterMs: 500 }, 3_000],
  ])('with %o is bounded when the member is cut off', async (options, mostMs) => {
    await using cluster = await deploy();
    await lock(cluster.old, 'x', { ttlMs: 600_000 });
    cluster.network.isolate(cluster.id);
    expect(await timed(cluster.stop(options))).toBeLessThan(mostMs);
  });
});

it.each([true, false])('a stop with graceful %s aborts the signals and leaves no timer', async (graceful) => {
  await using cluster = await KvCluster.start(['a']);
  const held = await lock(cluster.kv(), 'x', { ttlMs: 3_600_000 });
  cron(cluster.kv(), 'x', '0 0 1 1 *', () => {});
  await after(10);
  await cluster.nodes.get('a').stop({ graceful });
  // A connection takes real time to close. No timer can fire meanwhile.
  await whileTimeStands(expect.poll(timersThatKeepAlive, { interval: 1, timeout: 10_000 }).toEqual([]));
  expect(held.signal.reason.code).toBe('RAFT_LEASE_EXPIRED');
});

describe('release', () => {
  it.each([0, 2_000, 5_000])(
    'by a holder that was cut off %d ms ago waits no longer than the rest of its lease',
    async (sinceMs) => {
      await using cluster = await deploy();
      const held = await lock(cluster.old, 'x', { ttlMs: 3_000 });
      cluster.network.isolate(cluster.id);
      await after(sinceMs);
      expect(await timed(held.release())).toBeLessThanOrEqual(Math.max(200, 3_100 - sinceMs));
    },
  );
});

it('isHeld is right after a pause, before any timer has fired', async () => {
  await using cluster = await KvCluster.start(['a']);
  let pausedMs = 0;
  const kv = cluster.kv();
  const paused = new kv.constructor(cluster.connection('a'), {
    clock: { ...clock, now: () => clock.now() + pausedMs, setTimer: (...args) => clock.setTimer(...args) },
  });
  const held = await lock(paused, 'x', { ttlMs: 1_000 });
  pausedMs = 500;
  expect(held.isHeld()).toBe(true);
  pausedMs = 1_000;
  expect(held.signal.aborted).toBe(false);
  expect(held.isHeld()).toBe(false);
  expect(held.signal.aborted).toBe(true);
});

describe('withLock', () => {
  it('gives the result or the error of its function, and releases in both cases', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    expect(await withLock(kv, 'x', async (held) => [held.isHeld(), await tryLock(kv, 'x')])).toEqual([true, null]);
    await expect(withLock(kv, 'x', () => Promise.reject('failed'))).rejects.toBe('failed');
    expect(await kv.count()).toBe(0);
    await expect(withLock(kv, 'x', { ttlMs: 1_000 }, () => {})).rejects.toThrow('withLock(kv, name, fn, options)');
  });
});

directOnly('the others reject such a value')('a releaseAfterMs that is no number releases nothing', async () => {
  for (const releaseAfterMs of [false, '', '5s', '10']) {
    await using cluster = await deploy();
    await lock(cluster.old, 'x', { ttlMs: 60_000 });
    await cluster.stop({ releaseAfterMs });
    expect(await tryLock(cluster.next, 'x')).toBeNull();
  }
});
