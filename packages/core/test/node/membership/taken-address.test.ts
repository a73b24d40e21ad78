import { expect, it } from 'vitest';
import { memoryTransport } from '../../../src/index.js';
import { addressOf, TestCluster } from '../support/cluster.js';

const changes = {
  addNode: (node, { address, port }, options) => node.addNode('d', address, port, options),
  updateNode: (node, { address, port }, options) => node.updateNode('c', address, port, options),
  replaceNode: (node, { address, port }, options) => node.replaceNode('c', address, port, options),
  replaceNodes: (node, place, options) => node.replaceNodes({ add: [{ ...place, id: 'd' }], remove: ['c'] }, options),
};

it.each(Object.entries(changes))('%s rejects the address of a running member, also in a dry run', async (_, change) => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = cluster.node('a');
  await leader.transferLeadership('a');
  const { index } = leader.configuration();
  for (const holder of 'ab') {
    for (const options of [{}, { dryRun: true }]) {
      const rejection = { code: 'RAFT_INVALID_PEER', message: expect.stringContaining(`member '${holder}' runs at`) };
      await expect(change(cluster.node('b'), addressOf(holder), options)).rejects.toMatchObject(rejection);
    }
  }
  expect(leader.configuration().index).toBe(index);
});

it('a new id may take the address of a member that has only just stopped', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = cluster.node('a');
  await leader.transferLeadership('a');
  await cluster.node('c').stop({ graceful: false });
  const { address, port } = addressOf('c');
  await cluster.start('d', { peers: [], transport: memoryTransport({ network: cluster.network, port }) });
  await leader.addNode('d', address, port, { learner: true });
  expect(leader.configuration().configuration.learners).toEqual(['d']);
});

it('a node may take the stored address of a leader that has moved', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  await cluster.node('a').barrier();
  for (const id of 'abc') await cluster.node(id).stop({ graceful: false });
  // As behind a wildcard address, a does not know where it is reached, and so cannot correct the membership.
  const moved = { ...addressOf('e'), id: 'a' };
  const transport = memoryTransport({ network: cluster.network, port: moved.port });
  const leader = await cluster.start('a', { transport: { ...transport, address: () => addressOf('f') } });
  for (const id of 'bc') await cluster.start(id, { peers: [moved, addressOf('b'), addressOf('c')] });
  await leader.barrier();
  await leader.transferLeadership('a');
  const { address, port } = addressOf('a');
  await cluster.start('d', { peers: [], transport: memoryTransport({ network: cluster.network, port }) });
  await leader.addNode('d', address, port, { learner: true });
  expect(leader.configuration().configuration.learners).toEqual(['d']);
});

it('a transport that cannot ask who is there adds a node unseen, but not at the address of a running member', async () => {
  await using cluster = new TestCluster(['a', 'b']);
  for (const id of 'ab') {
    const { identify: _, ...transport } = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    await cluster.start(id, { transport });
  }
  const leader = await cluster.leader();
  await leader.barrier();
  for (const holder of 'ab') {
    await expect(changes.addNode(leader, addressOf(holder), {})).rejects.toThrow(`member '${holder}' runs at`);
  }
  await changes.addNode(leader, addressOf('d'), { learner: true });
  expect(leader.configuration().configuration.learners).toEqual(['d']);
});
