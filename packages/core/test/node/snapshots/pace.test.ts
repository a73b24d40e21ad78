import { expect, it, vi } from 'vitest';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, systemClock } from '../../../src/index.js';

vi.mock('../../../../base/src/time/system-clock.js', async (original) => ({
  ...(await original()),
  setRealTimer: (clock, callback, delayMs) => clock.rest(callback, delayMs),
}));

const parts = 40;
const partBytes = 16 * 1024;

/**
 * A lone node whose clock, after the start, moves only by work and by pauses. Each chunk of a snapshot takes a
 * millisecond to make.
 */
async function start({ concurrentSnapshot = true } = {}) {
  const state = {
    now: undefined,
    rests: [],
    turns: 0,
    turnsOfParts: [],
    onPart: () => {},
    onRest: () => node.apply('x'),
  };
  const stateMachine = {
    concurrentSnapshot,
    apply() {},
    async *snapshot() {
      for (let i = 0; i < parts; i++) {
        state.now++;
        state.turnsOfParts.push(state.turns);
        yield Buffer.alloc(partBytes);
        await state.onPart(i);
      }
    },
    restore() {},
  };
  const clock = {
    ...systemClock,
    now: () => state.now ?? systemClock.now(),
    defer: (callback) => systemClock.defer(() => callback(state.turns++)),
    rest(callback, delayMs) {
      state.rests.push(delayMs);
      state.now += delayMs;
      void Promise.resolve().then(state.onRest).then(callback);
      return { cancel() {} };
    },
  };
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    snapshotChunkBytes: 10 * partBytes,
    stateMachine,
    clock,
  });
  await node.start();
  await node.barrier();
  state.now = Math.ceil(systemClock.now());
  await node.apply('x');
  return { node, state, [Symbol.asyncDispose]: () => node.stop({ graceful: false }) };
}

it('a snapshot of a busy node runs for a quarter of the time, and writes complete in its pauses', async () => {
  await using test = await start();
  await test.node.snapshot();
  expect(test.state.rests).toEqual(Array(parts / 2 - 1).fill(6));
});

it('a snapshot of an idle node does not pause, but yields after each slice', async () => {
  await using test = await start();
  test.state.now += 200;
  await test.node.snapshot();
  expect(test.state.rests).toEqual([]);
  expect(new Set(test.state.turnsOfParts).size).toBeGreaterThanOrEqual(parts / 2);
});

it('a snapshot that commands wait for does not pause, but yields after each slice', async () => {
  await using test = await start({ concurrentSnapshot: false });
  await test.node.snapshot();
  expect(test.state.rests).toEqual([]);
  expect(new Set(test.state.turnsOfParts).size).toBeGreaterThanOrEqual(parts / 2);
});

it('a snapshot does not pause while the log grows nearly as fast as the snapshot is written', async () => {
  await using test = await start();
  test.state.onPart = () => test.node.apply('x'.repeat(partBytes / 2));
  await test.node.snapshot();
  expect(test.state.rests).toEqual([]);
});

it('a stop ends the pause of a snapshot, which then runs at full speed', async () => {
  await using test = await start();
  // This pause would end only after the stop.
  test.state.onRest = () => test.node.stop();
  await test.node.snapshot().catch(() => {});
  await test.node.stop();
  expect(test.state.rests).toHaveLength(1);
});

it('a backup of a busy node pauses after each chunk, but only briefly if its reader is slow', async () => {
  await using test = await start();
  const readingMs = [5, 5, 5, 60];
  for await (const chunk of test.node.backup()) {
    if (chunk.length >= 10 * partBytes) test.state.now += readingMs.shift();
  }
  expect(test.state.rests.slice(-4)).toEqual([15, 15, 15, 50]);
});
