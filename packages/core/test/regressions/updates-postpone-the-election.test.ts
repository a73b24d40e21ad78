import { expect, it } from 'vitest';
import { after } from '../node/support/clock.js';
import { TestCluster } from '../node/support/cluster.js';

it('followers elect a leader, however often their options are updated', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await after(200);
  const followers = [...cluster.nodes.values()].filter((node) => node !== leader);
  cluster.network.isolate(leader.nodeId);
  for (let i = 0; i < 40; i++) {
    for (const node of followers) await node.updateConfig({ trailingLogs: 100 + i });
    await after(50);
  }
  expect(followers.filter((node) => node.isLeader)).toHaveLength(1);
});
