import assert from 'node:assert/strict';
import { heartbeat, snapshotChunk } from '../messages.js';
import { TcpProxy } from '../tcp-proxy.js';
import type { Case } from './case.js';

const clusterSecret = 'correct horse battery staple';

export const secretCases: readonly Case[] = [
  {
    name: 'connects nodes with the same secret',
    needs: ['clusterSecret'],
    async run(cluster) {
      const [a, b] = await cluster.pair({ clusterSecret });
      await a.sendUntilReceived(b, heartbeat(1));
      await b.sendUntilReceived(a, heartbeat(2));
    },
  },
  {
    name: 'hides the messages from whoever carries them',
    needs: ['clusterSecret', 'tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair({ clusterSecret });
      const proxy = cluster.use(await TcpProxy.start(b.transport.address()));
      a.knows(b, proxy.address);
      const [byte, size] = [0x5a, 32];
      await a.sendUntilReceived(b, snapshotChunk(byte, size));
      assert.ok(!proxy.recorded.includes(Buffer.alloc(size, byte)), 'a secret must encrypt the connections');
    },
  },
  ...(
    [
      ['another one', 'incorrect horse battery staple'],
      ['none', undefined],
    ] as const
  ).map(
    ([which, secret]): Case => ({
      name: `exchanges no messages with a node that knows ${which}`,
      needs: ['clusterSecret'],
      async run(cluster) {
        const [a, b] = await cluster.pair({ clusterSecret });
        const stranger = await cluster.start('c', {}, secret === undefined ? {} : { clusterSecret: secret });
        a.knows(stranger);
        stranger.knows(b);
        stranger.transport.send('b', heartbeat(1));
        a.transport.send('c', heartbeat(2));
        await cluster.assertRejected(stranger, b);
        await cluster.assertRejected(a, stranger);
        await a.sendUntilReceived(b, heartbeat(3));
        assert.deepEqual(stranger.received, []);
        assert.ok(b.received.every(({ from }) => from.id === 'a'));
      },
    }),
  ),
];
