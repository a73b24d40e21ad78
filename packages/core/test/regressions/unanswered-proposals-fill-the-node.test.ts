import { expect, it } from 'vitest';
import { type Message, memoryTransport } from '../../src/index.js';
import { after } from '../node/support/clock.js';
import { addressOf, TestCluster } from '../node/support/cluster.js';

/**
 * Found by the simulator (seed 30456): forwarded commands were lost unnoticed, and the leader stayed the same. The
 * calls timed out, but counted as pending forever, and the follower rejected all others.
 */
it('a follower accepts commands again after lost ones have filled its limit of pending calls and timed out', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { maxPendingProposals: 4 });
  const { nodeId } = await cluster.follower();
  await cluster.node(nodeId).stop();
  const transport = memoryTransport({ network: cluster.network, port: addressOf(nodeId).port });
  const send = transport.send.bind(transport);
  let isLossy = true;
  transport.send = (peer: string, message: Message) => {
    if (!isLossy || message.type !== 'proposeRequest') send(peer, message);
  };
  const node = await cluster.start(nodeId, { transport });
  await cluster.leader();
  await node.read('total');
  const lost = await Promise.allSettled(Array.from({ length: 4 }, () => node.apply({ add: 1 }, { timeoutMs: 100 })));
  expect(lost.map(({ status }) => status)).toEqual(Array(4).fill('rejected'));
  isLossy = false;
  await after(50);
  await expect(node.apply({ add: 1 })).resolves.toMatchObject({ value: 1 });
});
