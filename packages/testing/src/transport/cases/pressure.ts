import assert from 'node:assert/strict';
import { bytesInUse } from '../memory.js';
import { heartbeat, snapshotChunk } from '../messages.js';
import { TcpProxy } from '../tcp-proxy.js';
import { maxMessageBytes, unhurried } from '../test-cluster.js';
import type { Case } from './case.js';

const mebibyte = 1024 * 1024;

export const pressureCases: readonly Case[] = [
  {
    name: 'delivers control messages while another lane is stalled',
    needs: ['tcp', 'lanes'],
    async run(cluster) {
      const { a, b, proxy } = await cluster.pairWithProxy();
      await a.sendUntilReceived(b, heartbeat(1));
      // From here on, new connections (those of the other lanes) are not read.
      proxy.stallNew();
      for (let i = 0; i < 20; i++) a.transport.send('b', snapshotChunk(i, maxMessageBytes - 2_048));
      await a.sendUntilReceived(b, heartbeat(2));
    },
  },
  {
    name: 'holds a bounded amount of memory for a peer that does not read, and recovers',
    needs: ['tcp'],
    async run(cluster) {
      const { a, b, proxy } = await cluster.pairWithProxy();
      await a.sendUntilReceived(b, snapshotChunk(0, 10));
      proxy.stall();
      const before = bytesInUse();
      for (let round = 1; round <= 256; round++) {
        a.transport.send('b', snapshotChunk(round, maxMessageBytes - 2_048));
        // Lets the transport write, as a node between two inputs does.
        await new Promise((resolve) => setImmediate(resolve));
      }
      const held = bytesInUse() - before;
      assert.ok(held < 64 * mebibyte, `${held} bytes are held after 256 MiB were sent`);
      await a.losesContact('b');
      proxy.resume();
      await a.sendUntilReceived(b, heartbeat(1));
    },
  },
  {
    name: 'serves its other peers, and ends a flush, while one peer does not read',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      const proxy = cluster.use(await TcpProxy.start(b.transport.address()));
      const c = await cluster.start('c', {}, {}, unhurried);
      a.knows(b, proxy.address);
      a.knows(c);
      await a.sendUntilReceived(b, snapshotChunk(0, 10));
      proxy.stall();
      for (let round = 1; round <= 20; round++) a.transport.send('b', snapshotChunk(round, maxMessageBytes - 2_048));
      let isFlushed = a.transport.flush === undefined;
      a.transport.flush?.(() => {
        isFlushed = true;
      });
      await a.sendUntilReceived(c, snapshotChunk(0, 10));
      await cluster.eventually(() => isFlushed, "flush must not wait for a peer: a node's writes wait for it");
      proxy.resume();
    },
  },
];
