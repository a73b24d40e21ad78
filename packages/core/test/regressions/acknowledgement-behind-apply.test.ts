import { expect, it, vi } from 'vitest';
import { memoryTransport } from '../../src/index.js';
import { addressOf, TestCluster } from '../node/support/cluster.js';

it('a follower acknowledges an append before it applies the entries that this append commits', async () => {
  await using cluster = await TestCluster.start(['a', 'b']);
  const { nodeId } = await cluster.follower();
  await cluster.node(nodeId).stop();
  const transport = memoryTransport({ network: cluster.network, port: addressOf(nodeId).port });
  const follower = await cluster.start(nodeId, { transport });
  await follower.read('total');
  const leader = await cluster.leader();
  const send = vi.spyOn(transport, 'send').mock;
  const apply = vi.spyOn(cluster.machine(nodeId), 'apply').mock;

  await leader.apply({ add: 1 });
  const { index } = await leader.apply({ add: 1 });
  await follower.waitFor(index);

  const second = send.calls.findIndex(([, message]) => message.type === 'appendResponse' && message.index === index);
  expect(send.invocationCallOrder[second]).toBeLessThan(apply.invocationCallOrder[0]!);
});
