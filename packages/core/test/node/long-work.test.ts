import { expect, it } from 'vitest';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, systemClock } from '../../src/index.js';

/** One node whose clock moves 15 ms with each command, and whose query `n` takes that many slices. */
async function start() {
  const state = { total: 0, spentMs: 0, turn: 0, turns: [], running: new Set(), mostRunning: 0 };
  const stateMachine = {
    apply() {
      state.spentMs += 15;
      state.turns.push(state.turn);
      return ++state.total;
    },
    query: () => state.total,
    *queryInSlices(slices) {
      const seen = state.total;
      const self = {};
      for (let i = 1; i < slices; i++) {
        yield;
        state.mostRunning = Math.max(state.mostRunning, state.running.add(self).size);
      }
      state.running.delete(self);
      if (slices === 13) throw new Error('unlucky');
      return seen;
    },
    async *snapshot() {},
    restore() {},
  };
  const clock = {
    ...systemClock,
    now: () => systemClock.now() + state.spentMs,
    defer: (callback) => systemClock.defer(() => callback(state.turn++)),
  };
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine,
    storage: memoryStorage(),
    transport,
    clock,
  });
  await node.start();
  await node.barrier();
  return { node, state, [Symbol.asyncDispose]: () => node.stop() };
}

it('costly commands of one block are applied over several event-loop iterations, in order', async () => {
  await using test = await start();
  const outcomes = await test.node.applyMany(Array(12).fill('add'));
  expect(outcomes.map(({ value }) => value.value)).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
  expect(new Set(test.state.turns).size).toBeGreaterThanOrEqual(6);
});

it('commands are applied while a long query runs, and the query sees the state at its start', async () => {
  await using test = await start();
  const index = await test.node.barrier();
  const order = [];
  const read = test.node.read(500, { consistency: 'local' }).finally(() => order.push('read'));
  await test.node.apply('add').finally(() => order.push('write'));
  expect([await read, order]).toEqual([{ value: 0, index }, ['write', 'read']]);
});

it('long queries run one at a time, short ones do not wait, and one that throws or is aborted lets the next run', async () => {
  await using test = await start();
  const abort = new AbortController();
  const order = [];
  const read = (slices, options) =>
    test.node.read(slices, { consistency: 'local', ...options }).then(
      () => order.push(slices),
      ({ message }) => order.push(message),
    );
  const reads = [read(1e9, { signal: abort.signal }), read(13), read(20), read(10), read(1)];
  await reads[4];
  abort.abort(new Error('aborted'));
  test.state.running.clear();
  await Promise.all(reads);
  expect([order, test.state.mostRunning]).toEqual([[1, 'aborted', 'unlucky', 20, 10], 1]);
});
