import { setRealTimer } from '@raft/base/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, systemClock } from '../../src/index.js';

afterEach(() => vi.useRealTimers());

function nodeOnFakeTimers(storage = memoryStorage()) {
  vi.useFakeTimers();
  const stateMachine = {
    apply() {},
    restore() {},
    async *snapshot() {
      vi.advanceTimersByTime(5);
      yield Buffer.from('a');
      vi.advanceTimersByTime(5);
      yield Buffer.from('b');
    },
  };
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  return new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine,
    storage,
    transport,
  });
}

it('a snapshot completes under fake timers without the test advancing them further', async () => {
  const node = nodeOnFakeTimers();
  await node.start();
  await vi.advanceTimersByTimeAsync(1_000);
  const { index } = await node.apply('x');
  expect((await node.snapshot()).index).toBeGreaterThanOrEqual(index);
  await node.stop({ graceful: false });
});

it('a real-time timer, as used for pauses in a snapshot, still fires if fake timers are turned on after it was set', async () => {
  const rest = new Promise((resolve) => setRealTimer(systemClock, () => resolve('ended'), 20));
  vi.useFakeTimers();
  expect(await rest).toBe('ended');
});

it('a stop gives up on a start whose disk hangs, and the storage is closed once it responds', async () => {
  const storage = memoryStorage();
  const open = storage.open.bind(storage);
  storage.open = (...args) => new Promise((resolve) => setTimeout(resolve, 60_000)).then(() => open(...args));
  const close = vi.spyOn(storage, 'close');
  const node = nodeOnFakeTimers(storage);
  const starting = node.start().catch((error) => error);
  const ends = Promise.allSettled([node.stop(), node.closed]);
  await vi.advanceTimersByTimeAsync(30_000);
  expect((await ends).map(({ reason }) => reason?.code)).toEqual(['RAFT_TIMEOUT', 'RAFT_TIMEOUT']);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await starting).toMatchObject({ code: 'RAFT_STOPPED' });
  expect(close).toHaveBeenCalledOnce();
});
