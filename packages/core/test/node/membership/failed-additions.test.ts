import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster } from '../support/cluster.js';

it.each([
  ['addNode', (leader) => leader.addNode(...placeOf('b'), { timeoutMs: 1_000 })],
  ['replaceNodes', (leader) => leader.replaceNodes({ add: [addressOf('b')], remove: [] }, { timeoutMs: 1_000 })],
])('%s says that the node for which it has waited was removed', async (_, add) => {
  await using cluster = await TestCluster.start(['a']);
  const leader = await cluster.leader();
  const outcome = add(leader).catch((error) => error);
  await after(200);
  await leader.removeNode('b');
  expect(await outcome).toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
    message: expect.stringContaining("node 'b' was removed from the cluster"),
  });
});
