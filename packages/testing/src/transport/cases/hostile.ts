import assert from 'node:assert/strict';
import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { bytesInUse } from '../memory.js';
import { heartbeat, sampleMessages } from '../messages.js';
import type { TestCluster } from '../test-cluster.js';
import type { TestNode } from '../test-node.js';
import type { Case } from './case.js';

const mebibyte = 1024 * 1024;

async function dial(node: TestNode): Promise<Socket> {
  const { address, port } = node.transport.address();
  const socket = connect({ host: address, port });
  // The node may close the connection while bytes are in flight.
  socket.on('error', () => socket.destroy());
  await once(socket, 'connect');
  return socket.resume();
}

/** How long a client waits for the node to close the connection after it has sent everything. */
const patienceMs = 200;

/** Sends `bytes` to a node and ends the stream. Resolves once the connection is closed. */
async function say(bytes: Buffer, node: TestNode): Promise<void> {
  const socket = await dial(node);
  const closed = new Promise((resolve) => socket.once('close', resolve));
  socket.end(bytes, () => setTimeout(() => socket.destroy(), patienceMs));
  await closed;
}

/** Records the bytes of a healthy connection between two nodes. */
async function conversation(cluster: TestCluster): Promise<Buffer> {
  const { a, b, proxy } = await cluster.pairWithProxy();
  for (const message of Object.values(sampleMessages)) await a.sendUntilReceived(b, message);
  const { recorded } = proxy;
  await a.stop();
  return recorded;
}

/** Ways to corrupt a byte stream. */
const damages: readonly ((bytes: Buffer) => Buffer)[] = [
  // Bits that flip.
  (bytes) => {
    const damaged = Buffer.from(bytes);
    for (let i = 0; i < 1 + randomInt(8); i++) damaged[randomInt(damaged.length)]! ^= 1 << randomInt(8);
    return damaged;
  },
  // The end is missing.
  (bytes) => bytes.subarray(0, randomInt(bytes.length)),
  // The beginning is missing.
  (bytes) => bytes.subarray(randomInt(bytes.length)),
  // A part is repeated.
  (bytes) => {
    const from = randomInt(bytes.length);
    const until = from + randomInt(bytes.length - from);
    return Buffer.concat([bytes.subarray(0, until), bytes.subarray(from)]);
  },
  // Lengths and numbers become as large as they can be.
  (bytes) => {
    const damaged = Buffer.from(bytes);
    const from = randomInt(damaged.length);
    return damaged.fill(255, from, Math.min(damaged.length, from + 1 + randomInt(8)));
  },
  // Noise in the middle.
  (bytes) => {
    const at = randomInt(bytes.length);
    return Buffer.concat([bytes.subarray(0, at), randomBytes(randomInt(5_000)), bytes.subarray(at)]);
  },
];

export const hostileCases: readonly Case[] = [
  {
    name: 'closes a connection that sends garbage, and keeps serving its peers',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, heartbeat(1));
      await Promise.all(Array.from({ length: 20 * cluster.effort }, () => say(randomBytes(100_000), b)));
      await say(Buffer.from('GET / HTTP/1.1\r\nhost: raft\r\n\r\n'), b);
      await a.sendUntilReceived(b, heartbeat(2));
    },
  },
  {
    name: "survives corrupt copies of its peers' traffic",
    needs: ['tcp'],
    async run(cluster) {
      const bytes = await conversation(cluster);
      const node = await cluster.start('b');
      const before = bytesInUse();
      for (let round = 0; round < 10 * cluster.effort; round++) {
        await Promise.all(damages.map((damage) => say(damage(bytes), node)));
      }
      assert.ok(bytesInUse() - before < 32 * mebibyte, 'data from unidentified clients is still in memory');
      const peer = await cluster.start('c');
      peer.knows(node);
      await peer.sendUntilReceived(node, heartbeat(1));
    },
  },
  {
    name: 'closes connections that are silent or stop midway',
    needs: ['tcp'],
    async run(cluster) {
      const bytes = await conversation(cluster);
      const node = await cluster.start('b', {}, { connectionTimeoutMs: 300 });
      const sockets = await Promise.all(Array.from({ length: 3 }, () => dial(node)));
      sockets[1]?.write(bytes.subarray(0, 10));
      sockets[2]?.write(randomBytes(2));
      const rule = 'a connection without a handshake must be closed after connectionTimeoutMs';
      try {
        await cluster.eventually(() => sockets.every((socket) => socket.closed), rule);
      } finally {
        for (const socket of sockets) socket.destroy();
      }
    },
  },
  {
    name: 'stays available to its peers during a connection flood',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const before = bytesInUse();
      const strangers = await Promise.all(Array.from({ length: 100 * cluster.effort }, () => dial(b)));
      await a.sendUntilReceived(b, heartbeat(1));
      for (const stranger of strangers) stranger.write(randomBytes(10));
      assert.ok(bytesInUse() - before < 32 * mebibyte, 'unidentified connections take too much memory');
      await a.sendUntilReceived(b, heartbeat(2));
      for (const stranger of strangers) stranger.destroy();
    },
  },
];
