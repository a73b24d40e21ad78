import { expect, it, vi } from 'vitest';
import { after } from '../node/support/clock.js';
import { TestCluster } from '../node/support/cluster.js';

/** Shutting the leader down as soon as its removal had resolved left the others waiting for an election. */
it('the removal of a leader resolves when it has transferred leadership, even if entries follow the change', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const { network } = cluster;
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  const deliver = network.deliver.bind(network);
  vi.spyOn(network, 'deliver').mockImplementation((...message) => {
    void after(5).then(() => deliver(...message));
    return null;
  });
  const writes = Promise.allSettled(
    Array.from({ length: 20 }, (_, ms) => after(ms).then(() => leader.apply({ add: 1 }))),
  );

  await leader.removeNode(leader.nodeId);

  expect(leader.isLeader).toBe(false);
  await writes;
});
