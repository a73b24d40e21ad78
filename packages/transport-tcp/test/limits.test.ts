import type { Socket } from 'node:net';
import type { TransportContext } from '@raft/core';
import { heartbeat, RecordingLogger, snapshotChunk } from '@raft/testing/internal';
import { encodeMessage } from '@raft/wire';
import { Entrance, FrameKind, type TransportSettings } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import { keysOf } from '../../wire/src/transport/keys.js';
import { startListener, startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';
import { RawSocket } from './support/raw-socket.js';

describe('maxConnections', () => {
  it('200 unidentified connections keep no peer out, and are logged once', async () => {
    const { node, logger } = await startNode({ maxConnections: 100 });
    const strangers = await Promise.all(Array.from({ length: 200 }, () => RawSocket.dial(node.transport.address())));
    const peer = await RawSocket.greet(node.transport.address(), { nodeId: 'good' });
    expect((await peer.answer()).refusal).toBeNull();
    peer.say(FrameKind.message, encodeMessage(heartbeat(1)));
    await node.receives(1);
    await Promise.all(strangers.slice(0, 100).map((stranger) => stranger.isClosed()));
    expect(strangers.filter(({ closed }) => !closed).length).toBeLessThanOrEqual(100);
    expect(logger.at('warn')).toStrictEqual([expect.stringMatching(/have not completed a handshake/)]);
    for (const raw of [...strangers, peer]) raw.destroy();
  });

  it('peers over the limit are rejected with the reason, and the others are kept', async () => {
    const { node, logger } = await startNode({ maxConnections: 3 });
    const peers: RawSocket[] = [];
    for (let i = 0; i < 3; i++) {
      const peer = await RawSocket.greet(node.transport.address(), { nodeId: `peer-${i}` });
      expect((await peer.answer()).refusal).toBeNull();
      peers.push(peer);
    }
    const late = await RawSocket.greet(node.transport.address(), { nodeId: 'late' });
    expect((await late.answer()).refusal).toMatchObject({ reason: 'limit' });
    await late.isClosed();
    expect(logger.at('warn')).toStrictEqual([expect.stringMatching(/3 connections already/)]);
    expect(peers.map(({ closed }) => closed)).toStrictEqual([false, false, false]);

    // The same peer in the same lane takes the place of its own connection.
    const again = await RawSocket.greet(node.transport.address(), { nodeId: 'peer-0' });
    expect((await again.answer()).refusal).toBeNull();
    for (const raw of [...peers, again]) raw.destroy();
  });

  it('room is made by a connection that is closed', async () => {
    const { node } = await startNode({ maxConnections: 1 });
    for (let i = 0; i < 3; i++) {
      const peer = await RawSocket.greet(node.transport.address(), { nodeId: `peer-${i}` });
      expect((await peer.answer()).refusal).toBeNull();
      peer.say(FrameKind.message, Buffer.from('noise'));
      await peer.isClosed();
    }
  });
});

describe('the bytes of unidentified connections', () => {
  it('are limited in rate, not in total', async () => {
    const clock = new ManualClock();
    const context = { clock, logger: new RecordingLogger() } as unknown as TransportContext;
    const settings = { host: '127.0.0.1', port: 0, maxConnections: 9 } as TransportSettings;
    const sockets: Socket[] = [];
    const entrance = new Entrance(settings, context, (socket) => sockets.push(socket.resume()), {
      maxStrangerBytes: 10_000,
    });
    const stranger = await RawSocket.dial({ address: '127.0.0.1', port: await entrance.listen() });
    const says = async (bytes: number): Promise<void> => {
      const before = sockets[0]?.bytesRead ?? 0;
      stranger.write(Buffer.alloc(bytes));
      await expect.poll(() => sockets[0]?.bytesRead).toBe(before + bytes);
      clock.advance(1_000);
    };
    for (let i = 0; i < 20; i++) await says(900);
    expect(stranger.closed).toBe(false);
    await says(11_000);
    await stranger.isClosed();
    await entrance.close();
  });
});

describe('the size of messages', () => {
  it('respects the limit that the peer states', async () => {
    const listener = await startListener();
    const { node, logger } = await startNode();
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(1));
    const control = await listener.connection(0);
    await control.accept();
    node.transport.send('raw', snapshotChunk(1, 3_000));
    node.transport.send('raw', snapshotChunk(2, 10));
    const bulk = await listener.connection(1);
    await bulk.accept({ limits: { maxMessageBytes: 2_000, maxCommandBytes: 0 } });
    const frames = await bulk.hears(2);
    expect(frames[1]?.payload.length).toBeLessThan(1_000);
    expect((await node.losesContact('raw')).reason).toMatch(/does not accept/);
    expect(logger.at('error')).toHaveLength(1);
  });
});

describe('peerLimits', () => {
  it('leaves out a limit that the peer states as 0, as the first release does for commands', async () => {
    const { node } = await startNode();
    const limits = { maxMessageBytes: 70_000, maxCommandBytes: 0 };
    const raw = await RawSocket.greet(node.transport.address(), { limits });
    await raw.answer();
    expect(node.transport.peerLimits?.('raw')).toStrictEqual({ maxMessageBytes: 70_000 });
    raw.destroy();
  });

  it('ignores a dialler that has not proved the cluster secret', async () => {
    const clusterSecret = 'known to every node of the test';
    const { node } = await startNode({ clusterSecret });
    const limits = { maxMessageBytes: 1, maxCommandBytes: 1 };
    const features = keysOf({ clusterSecret, previousClusterSecrets: [] }).map(({ id }) => `key:${id}`);
    const raw = await RawSocket.greet(node.transport.address(), { limits, features, nonce: new Uint8Array(16) });
    expect((await raw.answer()).refusal).toBeNull();
    expect(node.transport.peerLimits?.('raw')).toBeUndefined();
    raw.destroy();
  });
});

describe('maxQueueBytes', () => {
  it('bounds what waits for a connection that is being made', async () => {
    const listener = await startListener();
    const { node } = await startNode({ maxMessageBytes: 65_536, maxQueueBytes: 65_536 });
    node.transport.addPeer({ id: 'raw', ...listener.address });
    for (let round = 1; round <= 10; round++) node.transport.send('raw', snapshotChunk(round, 30_000));
    expect((await node.losesContact('raw')).reason).toMatch(/send queue is full/);
    const connections = [await listener.connection(0), await listener.connection(1)];
    const hellos = await Promise.all(connections.map((raw) => raw.accept()));
    const bulk = connections[hellos.findIndex(({ lane }) => lane === 'snapshot')]!;
    await bulk.hears(3);
    expect(bulk.frames.map(({ kind }) => kind)).toStrictEqual([
      FrameKind.handshake,
      FrameKind.message,
      FrameKind.message,
    ]);
  });
});
