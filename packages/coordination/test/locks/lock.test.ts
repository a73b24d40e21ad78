import { once } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { elect, leaderOf, lock, semaphore, tryLock, watchLeader } from '../../src/index.ts';

/** Contenders on all nodes arrive one after another, and each holds for a while. */
async function contend(cluster, count, acquire) {
  const seen = { order: [], tokens: [], holders: 0, most: 0 };
  const runs = [];
  for (let i = 0; i < count; i++) {
    const run = async () => {
      await using held = await acquire(cluster.kv(cluster.ids[i % 3]));
      seen.order.push(i);
      seen.tokens.push(held.token);
      seen.most = Math.max(seen.most, ++seen.holders);
      await after(100 + (i % 4) * 30);
      seen.holders--;
    };
    runs.push(run());
    await after(5);
  }
  await Promise.all(runs);
  return seen;
}

async function leftovers(kv) {
  const leases = [];
  for await (const lease of kv.leases()) leases.push(lease);
  return [...leases, ...(await kv.range()).entries];
}

describe('a lock', () => {
  it('has one holder at a time, in the order of arrival, with growing tokens, and leaves nothing behind', async () => {
    await using cluster = await KvCluster.start();
    const { order, tokens, most } = await contend(cluster, 9, (kv) => lock(kv, 'job'));
    expect(order).toEqual([...Array(9).keys()]);
    expect(most).toBe(1);
    expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
    expect(await leftovers(cluster.kv())).toEqual([]);
  });

  it('is kept beyond its TTL and across a change of leader', async () => {
    await using cluster = await KvCluster.start();
    const [one, other] = cluster.followers.map((id) => cluster.kv(id));
    const held = await lock(one, 'job', { ttlMs: 2_000 });
    const next = lock(other, 'job', { ttlMs: 2_000 });
    await cluster.crash(cluster.leader);
    expect(await Promise.race([next, after(5_000)])).toBeUndefined();
    expect(held.signal.aborted).toBe(false);
    expect(await tryLock(other, 'job')).toBeNull();
    await Promise.all([held.release(), held.release()]);
    expect(held.signal.aborted).toBe(true);
    expect((await next).token > held.token).toBe(true);
  });

  it('passes to the next waiter when its holder is cut off; the holder is notified first, and rejected afterwards', async () => {
    await using cluster = await KvCluster.start();
    const [cut, other] = cluster.followers;
    const held = await lock(cluster.kv(cut), 'job', { ttlMs: 1_000 });
    const write = async (kv, { guard }) =>
      (await kv.txn({ if: [guard], then: [{ type: 'set', key: 'k', value: 1 }] })).ok;
    expect(await write(cluster.kv(cut), held)).toBe(true);
    cluster.network.isolate(cut);
    const next = await lock(cluster.kv(other), 'job');
    expect(held.signal.reason).toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
    await held.release();
    cluster.network.heal();
    expect(await write(cluster.kv(cut), held)).toBe(false);
    expect(await write(cluster.kv(other), next)).toBe(true);
  });

  it('is not given to a waiter whose predecessor gives up', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const held = await lock(kv, 'job');
    const abort = new AbortController();
    const quitters = Promise.allSettled([
      lock(kv, 'job', { signal: abort.signal }),
      lock(kv, 'job', { timeoutMs: 200 }),
    ]);
    const last = lock(kv, 'job');
    await after(100);
    abort.abort('enough');
    expect(await quitters).toMatchObject([{ reason: 'enough' }, { reason: { code: 'RAFT_TIMEOUT' } }]);
    expect(await Promise.race([last, after(500)])).toBeUndefined();
    await held.release();
    await (await last).release();
    expect(await leftovers(kv)).toEqual([]);
  });

  it('stays held if the signal passed to lock() aborts after the lock was acquired', async () => {
    await using cluster = await KvCluster.start(['a']);
    const abort = new AbortController();
    const held = await lock(cluster.kv(), 'job', { signal: abort.signal, timeoutMs: 50 });
    abort.abort();
    await after(100);
    expect(held.signal.aborted).toBe(false);
    expect(await tryLock(cluster.kv(), 'job')).toBeNull();
  });

  it('tells its holder at once when an operator removes it, and a removed waiter queues again', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const held = await lock(kv, 'job');
    const next = lock(kv, 'job');
    await after(50);
    const startedAt = clock.now();
    await Promise.all([once(held.signal, 'abort'), kv.deleteRange({ prefix: '_coordination/lock/job/' })]);
    expect(clock.now() - startedAt).toBeLessThan(10);
    expect((await kv.txn({ if: [(await next).guard] })).ok).toBe(true);
  });

  it('waits through a lost quorum, and fails when its node stops', async () => {
    await using cluster = await KvCluster.start(undefined, { applyTimeoutMs: 500 });
    cluster.network.isolate('a');
    const held = lock(cluster.kv('a'), 'job');
    await after(3_000);
    cluster.network.heal();
    await held;
    const next = expect(lock(cluster.kv('b'), 'job')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
    await after(100);
    await cluster.crash('b');
    await next;
  });

  it("is still granted in arrival order if a waiter's watch fails because the history was compacted", async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const held = await lock(kv, 'job');
    const unlucky = cluster.kv();
    vi.spyOn(unlucky, 'watchBatches').mockImplementationOnce(async function* () {
      await after(100);
      await kv.compact(await kv.revision());
      yield* kv.watchBatches({ prefix: '', from: 1 });
    });
    const waiters = [lock(unlucky, 'job').then(() => 'first'), lock(kv, 'job').then(() => 'second')];
    await after(500);
    await held.release();
    expect(await Promise.race(waiters)).toBe('first');
    await Promise.allSettled([cluster.crash('a'), ...waiters]);
  });

  it('is independent of locks whose names start with its name', async () => {
    await using cluster = await KvCluster.start(['a']);
    for (const name of ['a/b', 'a', 'a/', 'a%2F', 'ab']) expect(await tryLock(cluster.kv(), name)).not.toBeNull();
  });

  it('rejects an invalid name or option, and says which is invalid', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await expect(lock(kv, '')).rejects.toThrow('the name of a lock');
    await expect(lock(kv, 'job', { ttl: 5_000 })).rejects.toThrow("no option 'ttl'");
    await expect(lock(kv, 'job', { ttlMs: 30 })).rejects.toThrow(
      'ttlMs (milliseconds) must be an integer of at least 100',
    );
    await expect(lock(kv, 'job', async () => {})).rejects.toThrow('options must be an object');
    await expect(semaphore(kv, 'pool', {})).rejects.toThrow('permits must be');
    await expect(elect(kv, 'web', { value: new Map() })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    expect(await leftovers(kv)).toEqual([]);
  });
});

describe('a semaphore', () => {
  it('has as many holders as permits, in the order of arrival', async () => {
    await using cluster = await KvCluster.start();
    const { order, most } = await contend(cluster, 12, (kv) => semaphore(kv, 'pool', { permits: 3 }));
    expect(order).toEqual([...Array(12).keys()]);
    expect(most).toBe(3);
  });

  it('admits a waiter when any holder releases, and rejects another number of permits', async () => {
    await using cluster = await KvCluster.start(['a']);
    const acquire = (permits = 2) => semaphore(cluster.kv(), 'pool', { permits });
    const [first, second] = await Promise.all([acquire(), acquire()]);
    const third = acquire();
    const fourth = acquire();
    await expect(acquire(5)).rejects.toThrow('in use with 2 permits, not 5');
    await second.release();
    await (await third).release();
    expect((await fourth).signal.aborted).toBe(false);
    expect(first.signal.aborted).toBe(false);
  });
});

it('an election shows each leader to its watchers', async () => {
  await using cluster = await KvCluster.start();
  const leaders = watchLeader(cluster.kv('c'), 'web');
  expect(await take(leaders, 1)).toEqual([null]);
  const first = await elect(cluster.kv('a'), 'web', { value: 'one' });
  const waiting = elect(cluster.kv('b'), 'web', { value: { url: 'two' } });
  expect(await take(leaders, 1)).toEqual([{ value: 'one', token: first.token }]);
  const changed = take(leaders, 1);
  await after(50);
  await first.release();
  const second = await waiting;
  expect(await changed).toEqual([{ value: { url: 'two' }, token: second.token }]);
  await second.release();
  expect(await take(leaders, 1)).toEqual([null]);
  expect(await leaderOf(cluster.kv('a'), 'web')).toBeNull();
});
