import { expect, it } from 'vitest';
import { placeOf, TestCluster } from '../node/support/cluster.js';

/**
 * Found by the simulator (seed 108): a node was removed, and added again through a leader that did not know that it was
 * deposed. That leader saw nothing to change, so the node was never added.
 */
it('addNode for an existing member fails on a leader that is cut off from its followers, instead of reporting success', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  const other = cluster.ids.find((id) => id !== leader.nodeId)!;
  await expect(leader.addNode(...placeOf(other))).resolves.toMatchObject({ index: leader.configuration().index });
  cluster.network.isolate(leader.nodeId);
  await expect(leader.addNode(...placeOf(other), { timeoutMs: 1_000 })).rejects.toMatchObject({
    code: 'RAFT_ELECTION_TIMEOUT',
  });
});
