import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

/** `d` was stopped and removed, and has started again with its data. It follows the leader, and does not know yet. */
async function withRemovedMember() {
  const cluster = await TestCluster.start(['a', 'b', 'c', 'd']);
  const leader = cluster.node('a');
  await leader.transferLeadership('a');
  await cluster.node('d').apply({ add: 1 });
  await cluster.node('d').stop();
  await leader.removeNode('d');
  await after(200);
  return { cluster, leader, removed: await cluster.start('d') };
}

const requests = {
  apply: (node) => node.apply({ add: 5 }, { timeoutMs: 2_000 }),
  demoteNode: (node) => node.demoteNode('b', { timeoutMs: 2_000 }),
  removeNode: (node) => node.removeNode('b', { timeoutMs: 2_000 }),
  updateNode: (node) => node.updateNode('b', 'memory', 999, { timeoutMs: 2_000 }),
  replaceNode: (node) => node.replaceNode('b', { timeoutMs: 2_000 }),
  replaceNodes: (node) => node.replaceNodes({ add: [addressOf('d')], remove: ['b'] }, { timeoutMs: 2_000 }),
  'addNode of itself': (node) => node.addNode(...placeOf('d'), { timeoutMs: 2_000 }),
  transferLeadership: (node) => node.transferLeadership('b', { timeoutMs: 2_000 }),
};

it.each(Object.entries(requests))('the leader rejects %s of a removed member', async (_, request) => {
  const { cluster, leader, removed } = await withRemovedMember();
  await using _cluster = cluster;
  const before = leader.configuration();
  await expect(request(removed)).rejects.toMatchObject({
    code: 'RAFT_NODE_REMOVED',
    indeterminate: false,
    message: expect.stringContaining("node 'd' was removed"),
  });
  await after(1_000);
  expect(leader.configuration()).toEqual(before);
  expect(leader.isLeader).toBe(true);
  expect((await leader.apply({ add: 0 })).value).toBe(1);
});

it('a removed member may repeat its own removal', async () => {
  const { cluster, leader, removed } = await withRemovedMember();
  await using _cluster = cluster;
  expect(await removed.removeNode('d')).toEqual({ index: leader.configuration().index });
});

it('a removed member writes again once it has been added', async () => {
  const { cluster, leader, removed } = await withRemovedMember();
  await using _cluster = cluster;
  await leader.addNode(...placeOf('d'), { learner: true });
  await until(() => removed.leader === 'a');
  expect((await removed.apply({ add: 5 })).value).toBe(6);
});
