import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

it.each([
  ['addNode', (leader) => leader.addNode(...placeOf('b'), { timeoutMs: 1_000 })],
  ['replaceNodes', (leader) => leader.replaceNodes({ add: [addressOf('b')], remove: [] }, { timeoutMs: 1_000 })],
])('%s says that the node for which it has waited was removed', async (_, add) => {
  await using cluster = await TestCluster.start(['a'], { stabilizationTimeMs: 5_000 });
  const leader = await cluster.leader();
  const added = await cluster.start('b', { peers: [] });
  const outcome = add(leader).catch((error) => error);
  await until(() => leader.configuration().configuration.learners.includes('b'));
  await added.stop({ graceful: false });
  await after(200);
  await leader.removeNode('b');
  expect(await outcome).toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
    message: expect.stringContaining("node 'b' was removed from the cluster"),
  });
});

it('addNode of a running cluster of one changes neither cluster', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const single = await cluster.start('d', { peers: [addressOf('d')] });
  await single.apply({ add: 7 });
  const before = leader.configuration();
  for (const options of [{}, { dryRun: true }]) {
    const rejection = { code: 'RAFT_INVALID_PEER', message: expect.stringMatching(/another cluster.*back.*aside/) };
    await expect(leader.addNode(...placeOf('d'), options)).rejects.toMatchObject(rejection);
  }
  await after(3_000);
  expect(leader.configuration()).toEqual(before);
  expect((await single.apply({ add: 1 })).value).toBe(8);
});

const additions = {
  addNode: (node, { id, address, port }, options) => node.addNode(id, address, port, options),
  'addNode of a learner': (node, { id, address, port }, options) =>
    node.addNode(id, address, port, { ...options, learner: true }),
  replaceNodes: (node, added, options) => node.replaceNodes({ add: [added], remove: ['c'] }, options),
};

it.each(Object.entries(additions))(
  '%s changes nothing unless the node answers, as its dry run says',
  async (_, add) => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').transferLeadership('a');
    await cluster.node('c').stop();
    await cluster.start('e', { peers: [] });
    await cluster.start('f', { peers: [], clusterId: 'other' });
    const before = cluster.node('a').configuration();
    const causes = { c: 'cannot be reached', d: 'cannot be reached', e: "node 'e' runs at", f: 'another cluster' };
    for (const [at, cause] of Object.entries(causes)) {
      for (const options of [{}, { dryRun: true }, { timeoutMs: 300 }]) {
        const rejection = { code: 'RAFT_INVALID_PEER', indeterminate: false, message: expect.stringContaining(cause) };
        await expect(add(cluster.node('b'), { ...addressOf(at), id: 'd' }, options)).rejects.toMatchObject(rejection);
      }
    }
    expect(cluster.node('a').configuration()).toEqual(before);
  },
);

it('addNode waits for a node that starts within reachTimeoutMs, also across a change of leader', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  await cluster.node('a').transferLeadership('a');
  const added = cluster.node('c').addNode(...placeOf('d'), { reachTimeoutMs: 20_000 });
  await after(8_000);
  await cluster.node('a').transferLeadership('b');
  expect(cluster.node('b').configuration().configuration.members).toHaveLength(3);
  await cluster.start('d', { peers: [] });
  await added;
  expect(cluster.node('b').configuration().configuration.voters).toContain('d');
});

it("a dry run of addNode gives the node's zone, and says if it would get no vote", async () => {
  for (const [maxVoters, rest] of [
    [5, {}],
    [3, { waitsForVacancy: true }],
  ]) {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { maxVoters, minQuorum: 2 });
    const leader = await cluster.leader();
    await cluster.start('d', { peers: [], zone: 'west' });
    const result = await leader.addNode(...placeOf('d'), { dryRun: true });
    expect(result).toEqual({ index: leader.configuration().index, zone: 'west', ...rest });
  }
});

it('replaceNode resolves if the node is started only afterwards, as the advice says', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 100 });
  await cluster.node('a').transferLeadership('a');
  await cluster.node('c').stop({ graceful: false });
  cluster.storages.delete('c');
  const { index, pending } = await cluster.node('b').replaceNode('c');
  expect({ index, pending }).toEqual({ index: cluster.node('a').configuration().index, pending: true });
  await cluster.start('c');
  await until(() => cluster.node('a').configuration().configuration.voters.includes('c'));
});

it('replaceNode rejects if a node of another cluster answers, and resolves once that is gone', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = cluster.node('a');
  await leader.transferLeadership('a');
  await cluster.node('c').stop({ graceful: false });
  cluster.storages.delete('c');
  await using elsewhere = await TestCluster.start(['c']);
  await elsewhere.node('c').apply({ add: 7 });
  await elsewhere.node('c').stop();
  const outcome = leader.replaceNode('c').catch((error) => error);
  await after(500);
  const foreign = await cluster.start('c', { peers: [addressOf('c')], storage: elsewhere.storages.get('c') });
  await expect(foreign.closed).rejects.toThrow('another cluster');
  expect(await outcome).toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
    message: expect.stringContaining('has the data of another cluster'),
  });
  expect(await leader.replaceNode('c')).toMatchObject({ pending: true });
});
