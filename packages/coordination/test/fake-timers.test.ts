import { mock } from 'node:test';
import { cron } from '@raft/coordination';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterEach, expect, it, vi } from 'vitest';

const realSetImmediate = setImmediate;
const now = Date.parse('2030-01-01T00:00:30Z');

afterEach(() => {
  vi.useRealTimers();
  mock.timers.reset();
});

it.each([
  ['Vitest', () => vi.useFakeTimers({ now }), (ms) => vi.advanceTimersByTime(ms)],
  ['node:test', () => mock.timers.enable({ now }), (ms) => mock.timers.tick(ms)],
])('a node with the system clock runs cron and expires keys by the fake timers of %s', async (_, enable, tick) => {
  const advance = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      tick(1_000);
      for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => realSetImmediate(resolve));
    }
  };
  enable();
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  });
  await node.start();
  await advance(5);
  const kv = new KvClient(node);
  let runs = 0;
  cron(kv, 'report', '* * * * *', () => runs++);
  await kv.set('a', 1, { ttlMs: 100_000 });
  await advance(99);
  expect(runs).toBe(2);
  expect(await kv.count('a')).toBe(1);
  await advance(2);
  expect(await kv.count('a')).toBe(0);
  await node.stop({ graceful: false });
});
