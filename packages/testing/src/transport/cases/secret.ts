import assert from 'node:assert/strict';
import { heartbeat } from '../messages.js';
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
