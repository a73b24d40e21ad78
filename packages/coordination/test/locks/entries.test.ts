import { KvClient } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { elect, lock, readWriteLock, semaphore, tryLock, withLock } from '../../src/index.ts';
import { outcomeOf, ttlsOf } from '../support/helpers.ts';

const released = (acquiring) => acquiring.then((held) => held.release());

const uses = {
  withLock: (kv) => withLock(kv, 'name', () => {}),
  tryLock: (kv) => released(tryLock(kv, 'name')),
  semaphore: (kv) => released(semaphore(kv, 'name', { permits: 2 })),
  elect: (kv) => released(elect(kv, 'name')),
  read: (kv) => released(readWriteLock(kv, 'name').read()),
  write: (kv) => released(readWriteLock(kv, 'name').write()),
};

it('a caller that gives up while its command is on the way leaves no key behind', async () => {
  await using cluster = await KvCluster.start(['a']);
  const node = cluster.connection();
  const apply = async (...args) => {
    try {
      return await node.apply(...args);
    } finally {
      await after(500);
    }
  };
  const slow = new KvClient({ apply, read: node.read.bind(node) }, { clock });
  const startedAt = clock.now();
  expect(await outcomeOf(lock(slow, 'name', { timeoutMs: 100 }))).toMatchObject({ code: 'RAFT_TIMEOUT' });
  expect(clock.now() - startedAt).toBeLessThan(200);
  await using _next = await lock(cluster.kv(), 'name', { timeoutMs: 2_000 });
});

it("a lock's signal is already aborted if it is first read after the release", async () => {
  await using cluster = await KvCluster.start(['a']);
  const held = await withLock(cluster.kv(), 'name', (own) => own);
  expect([held.isHeld(), held.signal.reason?.code]).toEqual([false, 'RAFT_LEASE_EXPIRED']);
});

it.each(Object.keys(uses))(
  'an uncontended %s takes two log entries, and leaves no key behind',
  { tags: ['variant'] },
  async (name) => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv().namespace('team/');
    const before = await kv.revision();
    for (let i = 0; i < 50; i++) await uses[name](kv);
    expect(((await kv.revision()) - before) / 50).toBeCloseTo(2, 0.8);
    expect([await cluster.kv().count(''), await ttlsOf(kv)]).toEqual([0, []]);
  },
);
