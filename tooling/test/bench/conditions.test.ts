import {
  MemoryNetwork,
  memoryStorage,
  memoryTransport,
  RaftNode,
  type Transport,
  type TransportContext,
} from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fillMap } from '../../bench/cluster/map.mjs';
import { delayMessages } from '../../bench/cluster/slow-network.mjs';

test('a slow network delivers each message after half a round trip, in order', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const start = vi.fn<Transport['start']>();
  const transport = { start } as Partial<Transport> as Transport;
  delayMessages(transport, 4);
  const received: unknown[] = [];
  await transport.start({ onMessage: (_, message) => void received.push(message) } as TransportContext);
  const receive = start.mock.calls[0]![0].onMessage as (from: unknown, message: unknown) => void;
  receive('n2', 'first');
  vi.advanceTimersByTime(1);
  receive('n2', 'second');
  expect(received).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(received).toEqual(['first']);
  vi.advanceTimersByTime(1);
  expect(received).toEqual(['first', 'second']);
});

test('a large state has as many keys as were asked for, and can be snapshotted twice', async () => {
  const node = new RaftNode({
    nodeId: 'n1',
    peers: [{ id: 'n1', address: 'memory', port: 1 }],
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  });
  await node.start();
  onTestFinished(() => node.stop());
  const map = new KvClient<string>(node);
  await fillMap(map, { from: 0, to: 1_499, bytes: 32 });
  await node.snapshot();
  await node.snapshot();
  await fillMap(map, { from: 1_499, to: 1_500, bytes: 32 });
  expect(await map.count()).toBe(1_500);
});
