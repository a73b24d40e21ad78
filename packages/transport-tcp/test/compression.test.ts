import { deflateSync } from 'node:zlib';
import { heartbeat, plain, snapshotChunk } from '@raft/testing/transport';
import { decodeMessage, decompressMessage, encodeMessage } from '@raft/wire';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import { frameOf, large } from './compression-setup.js';
import { startNode } from './support/bench.js';
import { RawSocket } from './support/raw-socket.js';

describe('compression', () => {
  it('makes a large message small, towards a peer that can read it', async () => {
    const { deflated, payload } = await frameOf({ compression: { enabled: true } }, ['deflate']);
    expect(deflated).toBe(true);
    expect(payload.length).toBeLessThan(1_000);
    expect(plain(decodeMessage(await decompressMessage(payload, 100_000))!)).toStrictEqual(plain(large));
  });

  it('makes messages smaller the higher its level is', async () => {
    const sizeAt = async (level: number) =>
      (await frameOf({ compression: { enabled: true, level } }, ['deflate'])).payload.length;
    expect(await sizeAt(9)).toBeLessThan(await sizeAt(1));
  });

  it('keeps messages in order, compressed or not', async () => {
    const sender = await startNode({ compression: { enabled: true } }, { nodeId: 'sender' });
    const { node } = await startNode();
    sender.node.knows(node);
    const count = 50;
    for (let i = 0; i < count; i++) sender.node.transport.send('node', snapshotChunk(i, i % 2 === 0 ? 100_000 : 10));
    const rounds = (await node.receives(count)).map(
      ({ message }) => message.type === 'snapshotRequest' && message.round,
    );
    expect(rounds).toStrictEqual([...Array(count).keys()]);
  });

  it('a badly compressed message is rejected', async () => {
    const { node } = await startNode();
    const raw = await RawSocket.greet(node.transport.address());
    await raw.answer();
    raw.say(FrameKind.message, encodeMessage(heartbeat(1)), true);
    await raw.isClosed();
    expect(node.received).toStrictEqual([]);
  });

  it('a stop does not wait for a message that is being inflated', async () => {
    const { node } = await startNode();
    const raw = await RawSocket.greet(node.transport.address());
    await raw.answer();
    raw.say(FrameKind.message, deflateSync(encodeMessage(large)), true);
    await node.stop();
    await raw.isClosed();
    expect(node.lateCalls).toBe(0);
  });
});
