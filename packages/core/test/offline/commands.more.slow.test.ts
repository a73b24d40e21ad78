import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { placeOf, TestCluster, until } from '../node/support/cluster.js';
import { compacting, three, where, written } from './commands-setup.js';

describe('bootstrap', () => {
  it('bootstraps a single-node cluster, to which the others are added', async () => {
    await using cluster = new TestCluster([]);
    const storage = memoryStorage();
    cluster.storages.set('a', storage);
    expect(await RaftNode.hasState(storage)).toBe(false);
    await RaftNode.bootstrap({ storage, nodeId: 'a', ...where('a') });
    expect(await RaftNode.hasState(storage)).toBe(true);
    const first = await cluster.start('a');
    await cluster.start('b');
    await first.addNode(...placeOf('b'));
    await first.apply({ add: 2 });
    expect((await cluster.node('b').read('total')).value).toBe(2);
  });
});

describe('quorum-loss recovery', () => {
  it.each([{}, compacting])(
    "keeps the surviving node's data, and rejects a former member until that member is wiped and added again",
    async (tuning) => {
      await using cluster = await TestCluster.start(three, tuning);
      await written(cluster, 50);
      await until(() => new Set([...cluster.nodes.values()].map((node) => node.stats().lastApplied)).size === 1);
      await Promise.all(three.map((id) => cluster.node(id).stop({ graceful: false })));
      cluster.nodes.clear();
      const storage = cluster.storages.get('a')!;
      const plan = await RaftNode.recoverCluster({ storage, nodeId: 'a', dryRun: true });
      expect(plan).toMatchObject({ formerMembers: three, recovered: false, damaged: [] });
      expect(plan.mayBeLost).toHaveLength(1);
      expect(await RaftNode.recoverCluster({ storage, nodeId: 'a' })).toEqual({ ...plan, recovered: true });

      const survivor = await cluster.start('a');
      expect((await survivor.read('total')).value).toBe(50);
      const former = await cluster.start('b');
      await until(() => former.state === 'failed');
      expect(former.failure).toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });

      cluster.storages.delete('b');
      await cluster.start('b', { peers: [] });
      await survivor.addNode(...placeOf('b'));
      await survivor.apply({ add: 1 });
      expect((await cluster.node('b').read('total')).value).toBe(51);
    },
  );
});
