import { heartbeat, sampleMessages, snapshotChunk } from '@raft/testing/internal';
import { expect, it, vi } from 'vitest';
import { collectionSizes, grown } from '../../../tooling/vitest/collection-sizes.ts';
import type { TcpTransportOptions } from '../src/index.js';
import { startListener, startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';

it('a connection to an unresponsive peer is dropped after timeoutMs', async () => {
  const clock = new ManualClock();
  const listener = await startListener();
  const { node } = await startNode({ timeoutMs: 1_000, keepAliveIntervalMs: 1e6 }, { clock, maxReconnectDelayMs: 250 });
  node.transport.addPeer({ id: 'raw', ...listener.address });
  node.transport.send('raw', heartbeat(1));
  const raw = await listener.connection(0);
  await raw.accept();
  await raw.hears(2);
  clock.advance(500);
  node.transport.send('raw', heartbeat(2));
  await raw.hears(4);
  // Once for the bytes that were on their way, and once for the answer.
  clock.advance(500);
  clock.advance(500);
  expect((await node.losesContact('raw')).reason).toMatch(/does not respond to pings/);
});

it('without multiplexing each type of message has a connection of its own', async () => {
  for (const multiplexing of [true, false]) {
    const listener = await startListener();
    const { node } = await startNode({ multiplexing });
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(1));
    node.transport.send('raw', sampleMessages.voteRequest);
    const first = await listener.connection(0);
    await first.accept();
    // The handshake, and one message or both.
    await first.hears(multiplexing ? 3 : 2);
    if (multiplexing) continue;
    const second = await listener.connection(1);
    await second.accept();
    await second.hears(2);
  }
});

it('the circuit opens for a peer that cannot be dialled, unless the breaker is off', async () => {
  const circuitAfterFailures = async (circuitBreakerThreshold: number): Promise<string | undefined> => {
    const gone = await startListener();
    const { address } = gone;
    await gone.close();
    const { node } = await startNode({ circuitBreaker: { circuitBreakerThreshold, circuitBreakerTimeoutMs: 60_000 } });
    node.transport.addPeer({ id: 'raw', ...address });
    const circuit = () => node.transport.stats?.().peers[0]?.circuit;
    const failures = () => node.reachability.length;
    for (let round = 1; round < 20 && circuit() !== 'open'; round++) {
      node.transport.send('raw', snapshotChunk(round, 10));
      await vi.waitFor(() => expect(failures()).toBeGreaterThanOrEqual(round), 10_000);
    }
    return circuit();
  };
  expect(await circuitAfterFailures(2)).toBe('open');
  expect(await circuitAfterFailures(0)).toBe('closed');
});

it('nodes connect only to nodes with the same clusterSecret', async () => {
  const one: TcpTransportOptions = { clusterSecret: 'the one that all nodes know' };
  const other: TcpTransportOptions = { clusterSecret: 'another one, of a stranger' };
  const { node } = await startNode(one);
  const { node: friend } = await startNode(one, { nodeId: 'friend' });
  friend.knows(node);
  friend.transport.send('node', heartbeat(1));
  expect((await node.receives(1))[0]?.from.id).toBe('friend');
  for (const options of [other, {}]) {
    const { node: stranger } = await startNode(options, { nodeId: 'stranger' });
    stranger.knows(node);
    stranger.transport.send('node', heartbeat(2));
    await stranger.losesContact('node');
  }
  expect(node.received).toHaveLength(1);
});

it('of peers that were removed and have stopped, only the bounded table of their limits remains', async () => {
  const options = { clusterSecret: 'the one that all nodes know' };
  const { node } = await startNode(options);
  const before = collectionSizes(node.transport, [node]);
  for (const nodeId of ['p1', 'p2', 'p3', 'p4']) {
    const { node: peer } = await startNode(options, { nodeId });
    node.knows(peer);
    node.transport.send(nodeId, heartbeat(1));
    await peer.receives(1);
    node.transport.removePeer(nodeId);
    await peer.transport.stop();
  }
  expect(grown(before, collectionSizes(node.transport, [node]), 4)).toEqual(['.limits.byPeer']);
});
