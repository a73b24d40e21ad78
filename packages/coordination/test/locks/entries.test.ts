import { KvClient } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { lock, withLock } from '../../src/index.ts';
import { outcomeOf } from '../support/helpers.ts';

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
