import assert from 'node:assert/strict';
import { assertCarries } from '../arrival.js';
import { heartbeat, sampleMessages, snapshotChunk } from '../messages.js';
import { maxCommandBytes, maxMessageBytes, unhurried } from '../test-cluster.js';
import type { Case } from './case.js';

/** For the fields beside the payload. */
const overheadBytes = 2_048;

export const limitCases: readonly Case[] = [
  {
    name: 'learns the limits of a peer from a handshake in either direction, and keeps the latest while it is down',
    needs: ['handshake', 'messageLimit'],
    async run(cluster) {
      const a = await cluster.start('a');
      // The method is optional.
      if (a.transport.peerLimits === undefined) return;
      const b = await cluster.start('b', {}, { maxMessageBytes: maxMessageBytes / 2 });
      a.knows(b);
      assert.equal(a.transport.peerLimits('b'), undefined);
      await a.sendUntilReceived(b, heartbeat(1));
      const stated = { maxMessageBytes: maxMessageBytes / 2, maxCommandBytes };
      assert.deepEqual(a.transport.peerLimits('b'), stated);
      assert.deepEqual(b.transport.peerLimits?.('a'), { maxMessageBytes, maxCommandBytes });

      const { port } = b.transport.address();
      await b.stop();
      a.transport.send('b', heartbeat(2));
      await a.losesContact('b');
      assert.deepEqual(a.transport.peerLimits('b'), stated);

      const again = await cluster.start('b', {}, { port, maxMessageBytes: maxMessageBytes * 2 });
      again.knows(a);
      await again.sendUntilReceived(a, heartbeat(3));
      assert.deepEqual(a.transport.peerLimits('b'), { maxMessageBytes: maxMessageBytes * 2, maxCommandBytes });
    },
  },
  {
    name: 'carries as much as its property maxMessageBytes states, and 4 MiB if it states no limit',
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      const size =
        Math.min(a.transport.maxMessageBytes ?? Number.POSITIVE_INFINITY, 4 * maxMessageBytes) - overheadBytes;
      const commands = [{ data: Buffer.alloc(size, 0xff), trace: '', session: false }];
      for (const message of [{ ...sampleMessages.proposeRequest, commands }, snapshotChunk(1, size)]) {
        await assertCarries(a, b, message);
      }
    },
  },
];
