import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

const voters = (cluster: TestCluster, id: string): readonly string[] =>
  cluster.node(id).configuration().configuration.voters;

describe('membership', () => {
  it('swaps nodes in one change', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').apply({ add: 1 });
    const leader = await cluster.leader();
    const leaving = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    await cluster.start('d', { peers: [] });
    await cluster.start('e', { peers: [] });
    await leader.replaceNodes({ add: [addressOf('d'), addressOf('e')], remove: leaving });
    expect(voters(cluster, leader.nodeId)).toEqual([leader.nodeId, 'd', 'e'].sort());
    expect((await cluster.node('e').apply({ add: 1 })).value).toBe(2);
  });

  it('a member that was just added is not told that it was removed by peers that have not learned of it yet', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    await cluster.start('d', { peers: ['a', 'b', 'c', 'd'].map(addressOf) });
    await after(300);
    const others = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    for (const id of others) cluster.network.cut(leader.nodeId, id);
    const added = leader.addNode(...placeOf('d'), { timeoutMs: 500 }).catch(() => {});
    await after(1_500);
    expect(cluster.node('d').state).toBe('running');
    cluster.network.heal();
    await added;
    await (await cluster.leader()).addNode(...placeOf('d'));
    expect((await cluster.node('d').apply({ add: 1 })).value).toBe(2);
  });

  it('a node that was removed while it was down learns of it at its restart, even if it had just been added', async () => {
    for (const isNew of [false, true]) {
      await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 10 });
      await cluster.node('a').apply({ add: 1 });
      const removed = isNew ? 'd' : 'c';
      if (isNew) {
        await cluster.start('d', { peers: [] });
        await cluster.node('a').addNode(...placeOf('d'), { learner: true });
        await cluster.node('d').apply({ add: 1 });
      }
      const rest = ['a', 'b', 'c'].filter((id) => id !== removed);
      await cluster.node(removed).stop({ graceful: false });
      await (await cluster.leader()).removeNode(removed);
      for (const id of rest) await cluster.node(id).stop({ graceful: false });
      for (const id of rest) await cluster.start(id);
      const back = await cluster.start(removed, isNew ? { peers: [] } : {});
      await until(() => back.state === 'failed');
      expect(back.failure).toMatchObject({ code: 'RAFT_NODE_REMOVED' });
    }
  });

  it('rejects a replacement if the membership has changed meanwhile, even if it adds no node', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c', 'd', 'e']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const { index: expectedIndex } = leader.configuration();
    const [first, second, third] = leader.configuration().configuration.voters.filter((id) => id !== leader.nodeId);
    await leader.replaceNodes({ remove: [first!] }, { expectedIndex });
    const stale = leader.replaceNodes({ remove: [second!, third!] }, { expectedIndex });
    await expect(stale).rejects.toMatchObject({ code: 'RAFT_CONFIG_MISMATCH' });
    for (const id of ['x', 'y']) await cluster.start(id, { peers: [] });
    const now = { expectedIndex: leader.configuration().index };
    await leader.replaceNodes({ add: [addressOf('x'), addressOf('y')], remove: [second!] }, now);
    expect(voters(cluster, leader.nodeId)).toHaveLength(5);
  });
});
