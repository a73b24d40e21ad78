import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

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

it('after addNode of a running cluster of one, both sides name the cause and removeNode, which frees it', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const alone = { peers: [addressOf('d')] };
  const single = await cluster.start('d', alone);
  await single.apply({ add: 7 });
  const advice = /another cluster.*removeNode\('d'\).*aside/;
  await Promise.all([
    expect(single.closed).rejects.toThrow(advice),
    expect(leader.addNode(...placeOf('d'))).rejects.toThrow(advice),
  ]);
  await leader.removeNode('d');
  const restarted = await cluster.start('d', alone);
  await after(3_000);
  expect((await restarted.apply({ add: 1 })).value).toBe(8);
  await restarted.stop();
  await expect(leader.addNode(...placeOf('d'))).rejects.toThrow('cannot be reached at');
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
