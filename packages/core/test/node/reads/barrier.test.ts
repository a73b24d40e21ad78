import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../../src/index.js';
import { after, clock, until } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

type Node = RaftNode<Add, number, 'total', number>;

describe('barrier', () => {
  it.each([true, false])(
    'waits for all earlier writes even when called on a leader that was replaced without knowing it (as part of a read: %s)',
    async (read) => {
      // `a` still believes that it is the leader, and is later sent one entry at a time.
      const options = { checkQuorum: false, maxAppendEntries: 1, enableReadIndex: false };
      await using cluster = await TestCluster.start(['a', 'b', 'c'], options);
      const [a, b, c] = ['a', 'b', 'c'].map((id) => cluster.node(id)) as [Node, Node, Node];
      await a.apply({ add: 1 });
      await a.transferLeadership('a');
      cluster.network.isolate('a');
      await until(() => b.isLeader || c.isLeader);
      for (let total = 2; total <= 60; total++) await (b.isLeader ? b : c).apply({ add: 1 });
      const asked = read ? a.read('total') : a.barrier().then(() => a.read('total', { consistency: 'local' }));
      await after(10);
      cluster.network.heal();
      expect((await asked).value).toBeGreaterThanOrEqual(60);
    },
  );

  it('keeps to one deadline for all its steps', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.apply({ add: 1 });
    // The leader is slow, and then the follower does not apply the entry in time.
    const storage = cluster.storages.get(leader.nodeId)!;
    const { batch } = storage;
    storage.batch = async (...given) => {
      await after(60);
      return batch.apply(storage, given);
    };
    cluster.machine(follower.nodeId).apply = (() => after(5_000)) as never;
    await leader.apply({ add: 1 });
    const startedAt = clock.now();
    await expect(follower.barrier({ timeoutMs: 200 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
    expect(clock.now() - startedAt).toBeLessThanOrEqual(201);
  });

  it('completes soon after a leadership transfer fails, without waiting for another leader', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const target = await cluster.follower();
    await target.stop({ graceful: false });
    const transfer = leader.transferLeadership(target.nodeId).catch(() => {});
    const startedAt = clock.now();
    await leader.barrier();
    expect(clock.now() - startedAt).toBeLessThan(1_000);
    await transfer;
  });
});
