import { heartbeat, sampleMessages } from '@raft/testing/internal';
import { decodeMessage } from '@raft/wire';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { startListener, startNode } from './support/bench.js';

describe('multiplexing', () => {
  it('false gives each type of message a connection of its own', async () => {
    const listener = await startListener();
    const { node } = await startNode({ multiplexing: false });
    node.transport.addPeer({ id: 'raw', ...listener.address });
    const { voteRequest, readIndexRequest, proposeRequest } = sampleMessages;
    for (const message of [heartbeat(1), voteRequest, readIndexRequest, proposeRequest]) {
      node.transport.send('raw', message);
    }
    const spoken = new Map<string, string | undefined>();
    for (let i = 0; i < 4; i++) {
      const raw = await listener.connection(i);
      const { lane, channel } = await raw.accept();
      const [, message] = await raw.hears(2);
      spoken.set(`${lane}/${channel}`, decodeMessage(message!.payload)?.type);
    }
    expect(Object.fromEntries(spoken)).toStrictEqual({
      'control/heartbeatRequest': 'heartbeatRequest',
      'control/voteRequest': 'voteRequest',
      'control/readIndexRequest': 'readIndexRequest',
      'log/proposeRequest': 'proposeRequest',
    });
  });

  it('of one node only does not keep two nodes from talking', async () => {
    const a = await startNode({ multiplexing: false }, { nodeId: 'a' });
    const b = await startNode({}, { nodeId: 'b' });
    a.node.knows(b.node);
    b.node.knows(a.node);
    for (const message of Object.values(sampleMessages)) {
      await a.node.sendUntilReceived(b.node, message);
      await b.node.sendUntilReceived(a.node, message);
    }
  });
});

describe('the circuit to a peer', () => {
  const options = { circuitBreaker: { circuitBreakerThreshold: 2, circuitBreakerTimeoutMs: 3_600_000 } };

  it('pauses entries and snapshots but never votes and heartbeats, closes when those get through, and logs it', async () => {
    const { node, logger } = await startNode(options, { maxReconnectDelayMs: 1 });
    const [port] = await freePorts(1);
    node.transport.addPeer({ id: 'b', address: '127.0.0.1', port });
    const circuit = () => node.transport.stats?.().peers[0]?.circuit;
    while (circuit() !== 'open') {
      const known = node.reachability.length;
      node.transport.send('b', sampleMessages.appendResponse);
      await node.until(() => node.reachability.length > known, 'the loss');
    }
    expect(logger.at('warn').join()).toMatch(/are paused/);
    const peer = await startNode({ port }, { nodeId: 'b' });
    await node.sendUntilReceived(peer.node, heartbeat(1));
    expect(circuit()).toBe('closed');
    expect(logger.at('info').join()).toMatch(/circuit closed/);
    await node.sendUntilReceived(peer.node, sampleMessages.appendResponse);
  });
});

it('the circuit to a peer holds nothing back while heartbeats get through', async () => {
  const options = { circuitBreaker: { circuitBreakerThreshold: 2, circuitBreakerTimeoutMs: 3_600_000 } };
  const { node } = await startNode(options, { maxReconnectDelayMs: 1 });
  const listener = await startListener();
  node.transport.addPeer({ id: 'raw', ...listener.address });
  node.transport.send('raw', heartbeat(1));
  await (await listener.connection(0)).accept();
  await (await listener.connection(0)).hears(2);
  for (let attempt = 1; attempt <= 6; attempt++) {
    const known = node.reachability.length;
    node.transport.send('raw', sampleMessages.appendResponse);
    (await listener.connection(attempt)).destroy();
    await node.until(() => node.reachability.length > known, 'the loss');
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
});

describe('statistics', () => {
  it('count messages and bytes by type, and connections by peer', async () => {
    const listener = await startListener();
    const { node } = await startNode();
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(1));
    node.transport.send('raw', heartbeat(2));
    const raw = await listener.connection(0);
    await raw.accept();
    await raw.hears(3);
    expect(node.transport.stats?.()).toStrictEqual({
      sent: {
        heartbeatRequest: { messages: 2, bytes: raw.frames.slice(1).reduce((sum, f) => sum + f.payload.length, 0) },
      },
      received: {},
      peers: [{ id: 'raw', reachable: true, reconnects: 0, queuedBytes: 0, circuit: 'closed' }],
    });
    raw.destroy();
    await node.losesContact('raw');
    node.transport.send('raw', heartbeat(3));
    const again = await listener.connection(1);
    await again.accept();
    node.transport.send('raw', heartbeat(4));
    await again.hears(2);
    expect(node.transport.stats?.().peers).toMatchObject([{ reconnects: 1 }]);
    expect(again.frames.map(({ kind }) => kind)).toStrictEqual([FrameKind.handshake, FrameKind.message]);
  });

  it('call a peer reachable while there is a connection, also after a message was dropped', async () => {
    const listener = await startListener();
    const { node } = await startNode();
    const isReachable = () => node.transport.stats?.().peers[0]?.reachable;
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(1));
    expect(isReachable()).toBe(false);
    const raw = await listener.connection(0);
    await raw.accept();
    await raw.hears(2);
    node.transport.send('raw', heartbeat(-1));
    await node.losesContact('raw');
    expect(isReachable()).toBe(true);
    raw.destroy();
    await expect.poll(isReachable).toBe(false);
  });
});
