import { TestCluster } from '../support/cluster.js';

/** Three voters at a limit of three, and the node `d`, which is not a member yet. */
export async function atLimit() {
  const cluster = await TestCluster.start(['a', 'b', 'c'], { maxVoters: 3, minQuorum: 2, stabilizationTimeMs: 100 });
  await cluster.start('d', { peers: [] });
  const leader = await cluster.leader();
  const other = ['a', 'b'].find((id) => id !== leader.nodeId);
  return Object.assign(cluster, { first: leader, other, members: () => leader.configuration().configuration });
}
