import { expect, it } from 'vitest';
import { memoryTransport, RaftNode } from '../../src/index.js';
import { addressOf, placeOf, TestCluster, until } from '../node/support/cluster.js';

/**
 * Found by the simulator: a learner was promoted while it was a few entries behind, and its log still named it with its former
 * incarnation. It neither voted nor admitted the leader after a restart, and without it there was no majority: forever.
 */
it('a learner is not promoted before it has the entry that added it', async () => {
  await using cluster = await TestCluster.start(['a', 'b'], { maxAppendEntries: 8, stabilizationTimeMs: 10 });
  for (let i = 0; i < 30; i++) await (await cluster.leader()).apply({ add: 1 });
  await until(() => cluster.machine('a').total === 30);
  for (const node of cluster.nodes.values()) await node.stop({ graceful: false });
  await RaftNode.recoverCluster({ storage: cluster.storages.get('a')!, nodeId: 'a' });
  cluster.storages.delete('b');

  const transport = memoryTransport({ network: cluster.network, port: addressOf('a').port });
  const { send } = transport;
  transport.send = (to, message) => {
    if (message.type !== 'appendRequest' || message.blocks.every(({ lastIndex }) => lastIndex < 20)) send(to, message);
  };
  const a = await cluster.start('a', { transport });
  const b = await cluster.start('b', { peers: [] });
  await expect(a.addNode(...placeOf('b'), { timeoutMs: 2_000 })).rejects.toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
  });
  expect(b.stats().lastLogIndex).toBeGreaterThan(0);
  expect(a.configuration().configuration).toMatchObject({ voters: ['a'], learners: ['b'] });

  await a.stop({ graceful: false });
  const restarted = await cluster.start('a');
  await until(() => restarted.configuration().configuration.voters.includes('b'));
  expect((await b.apply({ add: 1 })).value).toBe(31);
});

it('nor if the other voters are a majority without it', async () => {
  await using cluster = await TestCluster.start(['a', 'b'], { maxAppendEntries: 8, stabilizationTimeMs: 10 });
  const leader = await cluster.leader();
  for (let i = 0; i < 30; i++) await leader.apply({ add: 1 });
  const transport = memoryTransport({ network: cluster.network, port: addressOf('c').port });
  const { start } = transport;
  const isLate = ({ type, blocks }) => type === 'appendRequest' && blocks.some(({ lastIndex }) => lastIndex >= 20);
  transport.start = (context) =>
    start({ ...context, onMessage: (from, message) => isLate(message) || context.onMessage(from, message) });
  const c = await cluster.start('c', { peers: [], transport });
  await expect(leader.addNode(...placeOf('c'), { timeoutMs: 2_000 })).rejects.toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
  });
  expect(c.stats().lastLogIndex).toBeGreaterThan(0);
});
