import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { type Held, listReadWriteLocks, readWriteLock } from '../../src/index.ts';

it('a read-write lock admits readers together and writers alone, in the order of arrival', async () => {
  await using cluster = await KvCluster.start();
  const held = new Map();
  for (const [i, name] of ['r1', 'r2', 'w1', 'r3', 'r4', 'w2', 'w3'].entries()) {
    const lock = readWriteLock(cluster.kv(cluster.ids[i % 3]), 'a/b');
    void lock[name[0] === 'r' ? 'read' : 'write']().then((one) => held.set(name, one));
    await after(300);
  }
  const listed = await listReadWriteLocks(cluster.kv());
  expect(listed.map(({ mode, isHolder }) => mode[0] + (isHolder ? '!' : '')).join(' ')).toBe('r! r! w r r w w');
  expect(listed[0]).toMatchObject({ name: 'a/b', instance: expect.stringContaining(`:${process.pid}`) });
  let highest = 0;
  for (const holders of ['r1 r2', 'r1', 'w1', 'r3 r4', 'r3', 'w2', 'w3']) {
    expect([...held.keys()].sort().join(' ')).toBe(holders);
    const last = holders.slice(-2);
    if (last[0] === 'w') expect(held.get(last).token).toBeGreaterThan(highest);
    highest = Math.max(highest, held.get(last).token);
    await held.get(last).release();
    held.delete(last);
    await after(300);
  }
  expect(await cluster.kv().usage()).toMatchObject({ keys: 0, leases: 0 });
});

it('the try methods neither wait nor overtake, and a writer that gives up unblocks the readers behind it', async () => {
  await using cluster = await KvCluster.start(['a']);
  const lock = readWriteLock(cluster.kv(), 'x');
  const first = await lock.tryRead();
  expect(first.isHeld()).toBe(true);
  expect(await lock.tryWrite()).toBeNull();
  const writer = lock.write({ timeoutMs: 1_000 }).catch(({ code }) => code);
  await after(100);
  expect(await lock.tryRead()).toBeNull();
  const start = clock.now();
  const second = await lock.read();
  expect(await writer).toBe('RAFT_TIMEOUT');
  expect(clock.now() - start >= 800).toBe(true);
  await Promise.all([first.release(), second.release()]);
  expect((await lock.tryWrite()).isHeld()).toBe(true);
  expect(await lock.tryRead()).toBeNull();
  expect(await lock.tryWrite()).toBeNull();
  await expect(lock.read({ ttl: 5 })).rejects.toMatchObject({ code: 'RAFT_VALIDATION' });
  expect(() => readWriteLock(cluster.kv(), 'x', { ttlMs: 500 })).toThrow('call read or write');
});

it('a reader that is cut off is notified before the writer acquires the lock', async () => {
  await using cluster = await KvCluster.start();
  const [cutOff, other] = cluster.followers;
  const reader = await readWriteLock(cluster.kv(cutOff), 'x').read({ ttlMs: 3_000 });
  cluster.network.isolate(cutOff);
  await readWriteLock(cluster.kv(other), 'x').write();
  expect(reader.signal.aborted).toBe(true);
  expect((await cluster.kv(other).txn({ if: [reader.guard], then: [] })).ok).toBe(false);
});

it('a waiting reader whose key was deleted still acquires the lock with a valid guard', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const lock = readWriteLock(kv, 'x');
  const writer = await lock.write();
  let reader: Held | undefined;
  void lock.read().then((held) => {
    reader = held;
  });
  await after(100);
  await kv.deleteRange({ prefix: '_coordination/read-write-lock/x/read/' });
  await writer.release();
  await until(() => reader !== undefined);
  expect((await kv.txn({ if: [reader.guard], then: [] })).ok).toBe(true);
});
