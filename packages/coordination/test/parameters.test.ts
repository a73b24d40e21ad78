import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { counter, elect, leaderOf, queue, rateLimit, semaphore, tryLock } from '../src/index.ts';
import { atVersion2 } from './earlier-member.ts';

describe('the permits of a semaphore', () => {
  const ask = (kv, permits) =>
    semaphore(kv, 'pool', { permits, timeoutMs: 500 }).then(
      () => 'holds',
      ({ code }) => ({ RAFT_VALIDATION: 'rejected', RAFT_TIMEOUT: 'waits' })[code],
    );
  const askAll = (kv, numbers) => Promise.all(numbers.map((permits) => ask(kv, permits)));
  /** What a contender of the release 7892fd8 writes, before it checks its number. */
  const joinAsRelease = (kv, permits) =>
    kv.txn({ then: [{ type: 'append', prefix: '_coordination/semaphore/pool/', value: { permits, value: 'old' } }] });

  it('are kept against simultaneous callers with another number, who do not disturb those with the right one', async () => {
    await using cluster = await KvCluster.start();
    await ask(cluster.kv('a'), 2);
    const outcomes = await askAll(cluster.kv('b'), [5, 5, 2, 1, 5, 2]);
    expect(outcomes).toEqual(['rejected', 'rejected', 'holds', 'rejected', 'rejected', 'waits']);
  });

  it('are those of the first of simultaneous callers when it is not in use', async () => {
    await using cluster = await KvCluster.start();
    expect(await askAll(cluster.kv(), [1, 3, 3, 1])).toEqual(['holds', 'rejected', 'rejected', 'waits']);
  });

  it('are the same for all holders while callers with different numbers come and go, and nothing stays behind', async () => {
    await using cluster = await KvCluster.start();
    const [holders, used, violations] = [[], new Set(), []];
    const contend = async (permits, i) => {
      for (let round = 0; round < 12; round++) {
        await after((i * 7 + round * 13) % 40);
        await using held = await semaphore(cluster.kv(cluster.ids[i % 3]), 'pool', { permits }).catch((error) => {
          expect(error.message).toContain('is in use with');
        });
        if (held === undefined) continue;
        used.add(permits);
        if (holders.push(permits) > permits || new Set(holders).size > 1) violations.push([...holders]);
        await after(i % 4);
        holders.splice(holders.indexOf(permits), 1);
      }
    };
    await Promise.all([1, 1, 2, 2, 2, 3, 3, 3, 3].map(contend));
    expect([violations, used.size, await cluster.kv().count()]).toEqual([[], 3, 0]);
  });

  it('do not keep out a slow caller, although all others are replaced during each of its calls', async () => {
    await using cluster = await KvCluster.start(['a']);
    const [fast, slow] = [cluster.kv(), cluster.kv()];
    let held = await semaphore(fast, 'pool', { permits: 2 });
    const txn = vi.spyOn(slow, 'txn').mockImplementation(async (...call) => {
      const previous = held;
      held = await semaphore(fast, 'pool', { permits: 2 });
      await previous.release();
      await after(50);
      return fast.txn(...call);
    });
    expect([await ask(slow, 2), txn.mock.calls.length]).toEqual(['holds', 2]);
  });

  it('are checked again if the semaphore changes hands between two calls of a contender', async () => {
    await using cluster = await KvCluster.start(['a']);
    const [kv, late] = [cluster.kv(), cluster.kv()];
    for (const join of [() => semaphore(kv, 'pool', { permits: 2 }), () => joinAsRelease(kv, 2)]) {
      await join();
      vi.spyOn(late, 'txn').mockImplementationOnce(async (...call) => {
        const outcome = await kv.txn(...call);
        await kv.deleteRange({ prefix: '_coordination/' });
        await ask(kv, 5);
        return outcome;
      });
      expect(await ask(late, 2)).toBe('rejected');
      await kv.deleteRange({ prefix: '_coordination/' });
    }
  });

  it('count the contenders of the earlier release, but not one that is about to be rejected', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await joinAsRelease(kv, 3);
    await joinAsRelease(kv, 5);
    expect(await askAll(kv, [5, 3, 3])).toEqual(['rejected', 'holds', 'waits']);
    // That release takes every key under the prefix for a contender.
    const { entries } = await kv.range({ prefix: '_coordination/semaphore/pool/' });
    expect(entries.map(({ value }) => value.permits)).toEqual([3, 5, 3]);
  });
});

describe.each([2, 3])('rate limits on one name, at version %i,', (version) => {
  const start = version === 2 ? atVersion2 : KvCluster.start;
  const allowedOf = async (kv, count, options) => {
    const results = await Promise.all(Array.from({ length: count }, () => rateLimit(kv, 'ann', options)));
    return results.filter(({ allowed }) => allowed).length;
  };
  /** What `rateLimit` of the release 7892fd8 does. */
  const callAsRelease = async (kv, { limit, windowMs }) => {
    const prefix = '_coordination/rate/ann/';
    const then = [{ type: 'append', prefix, value: 1, ttlMs: windowMs }];
    return (await kv.txn({ if: [{ prefix, op: '<', count: limit }], then })).ok;
  };

  it('each count their own calls, with another window or another limit', async () => {
    await using cluster = await start(['a', 'b', 'c']);
    const limits = [
      { limit: 3, windowMs: 200 },
      { limit: 3, windowMs: 60_000 },
      { limit: 5, windowMs: 200 },
    ];
    const round = () => Promise.all(limits.map((options, i) => allowedOf(cluster.kv(cluster.ids[i]), 8, options)));
    expect(await round()).toEqual([3, 3, 5]);
    await after(50);
    expect((await rateLimit(cluster.kv(), 'ann', limits[2])).retryAfterMs).toBeLessThanOrEqual(151);
    await after(200);
    expect(await rateLimit(cluster.kv(), 'ann', limits[0])).toEqual({ allowed: true, remaining: 2, retryAfterMs: 0 });
    expect(await round()).toEqual([2, 0, 5]);
  });

  it('share one count with the earlier release', async () => {
    await using cluster = await start(['a']);
    const [kv, options] = [cluster.kv(), { limit: 3, windowMs: 1_000 }];
    await callAsRelease(kv, options);
    await after(400);
    expect((await rateLimit(kv, 'ann', options)).remaining).toBe(1);
    expect([await allowedOf(kv, 4, options), await callAsRelease(kv, options)]).toEqual([1, false]);
    expect(Math.round((await rateLimit(kv, 'ann', options)).retryAfterMs / 100)).toBe(6);
  });

  it('count the keys of the earlier release beside another limit, whatever their sequence numbers', async () => {
    await using cluster = await start(['a']);
    const kv = cluster.kv();
    await allowedOf(kv, 9, { limit: 9, windowMs: 60_000 });
    for (const sequence of ['0999999999999999', '1000000000000000'])
      await kv.set(`_coordination/rate/ann/${sequence}`, 1);
    expect(await allowedOf(kv, 9, { limit: 5, windowMs: 1_000 })).toBe(3);
  });

  if (version === 2)
    it('count a call of the earlier release that comes between two of their transactions', async () => {
      await using cluster = await start(['a']);
      const [kv, late] = [cluster.kv(), cluster.kv()];
      await allowedOf(kv, 2, { limit: 2, windowMs: 60_000 });
      vi.spyOn(late, 'txn').mockImplementationOnce(async (...call) => {
        const outcome = await kv.txn(...call);
        await callAsRelease(kv, { limit: 9, windowMs: 1_000 });
        return outcome;
      });
      expect(await allowedOf(late, 1, { limit: 1, windowMs: 1_000 })).toBe(0);
    });
});

it('each delivery of a queue has the ackWithinMs of the worker that took it', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [slow, quick] = [5_000, 100].map((ackWithinMs) => queue(cluster.kv(), 'mail', { ackWithinMs }));
  await quick.push(1);
  const job = await slow.take();
  await expect(quick.take({ timeoutMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  await job.nack();
  await quick.take();
  expect((await slow.take({ timeoutMs: 1_000 })).attempt).toBe(3);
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
    expect([allowed, await counter(kv, name).add(), (await tryLock(kv, name)) !== null]).toEqual([true, 1, true]);
  }
  for (const name of names) {
    const jobs = queue(kv, name);
    expect([await jobs.size(), (await jobs.take()).value, (await leaderOf(kv, name)).value]).toEqual([1, name, name]);
  }
});
