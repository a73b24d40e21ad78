import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DiskSpeed } from '../../src/storage/disk-speed.js';

const after = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** A task that is queued now waits for `poolMs()`. */
function paceWith(poolMs: () => number) {
  const probe = vi.fn(() => after(poolMs()));
  const pace = new DiskSpeed(DiskSpeed.quickMs, probe);
  const blocking = vi.fn();
  async function sync(diskMs = 0) {
    const waitMs = poolMs() + diskMs;
    const done = pace.run(blocking, () => after(waitMs));
    if (done !== undefined) await vi.advanceTimersByTimeAsync(waitMs);
    await done;
  }
  return { pace, probe, blocking, sync };
}

it.each([
  ['returns to the event loop if it only waits for a busy pool', 3_000, 0, true],
  ['stays in the pool if the disk keeps stalling', 0, 3_000, false],
  ['stays in a busy pool if the disk keeps stalling', 3_000, 500, false],
])('after a stall, a sync %s', async (_, poolMs, diskMs, returns) => {
  const { pace, blocking, sync } = paceWith(() => poolMs);
  pace.record(120);
  for (let n = 0; n < 6; n++) await sync(diskMs);
  expect(blocking.mock.calls.length > 0).toBe(returns);
});

it.each([
  ['keeps the next syncs off the event loop', 0, false],
  ['is forgotten if the pool proves to be busy', 2_000, true],
])('a first stall in the background %s', async (_, poolMs, isQuick) => {
  const { pace, blocking, sync } = paceWith(() => poolMs);
  blocking.mockImplementation(() => void vi.advanceTimersByTime(2));
  while (pace.isQuick) await sync(2);
  await sync(2_000 - poolMs);
  expect(pace.isQuick).toBe(false);
  for (let n = 0; n < 4; n++) await sync(2);
  expect(pace.isQuick).toBe(isQuick);
});

it.each([
  ['each write meets a stall', 1],
  ['the backlog delays the next writes too', 2],
])('keeps syncs off the event loop while a stalling disk fills the pool, and %s', async (_, writes) => {
  let freeAt = 0;
  const { pace, blocking, sync } = paceWith(() => Math.max(0, Math.min(2_000, freeAt - performance.now())));
  pace.record(1_000);
  for (let stall = 0; stall < 20; stall++) {
    freeAt = performance.now() + writes * 2_000;
    for (let n = 0; n < writes; n++) await sync();
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(blocking).not.toHaveBeenCalled();
});

it('stops probing a pool that stays busy', async () => {
  const { pace, probe, sync } = paceWith(() => 2_000);
  pace.record(120);
  await sync();
  await vi.advanceTimersByTimeAsync(10_000);
  probe.mockClear();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(probe).not.toHaveBeenCalled();
});

it('stops probing once it is closed', async () => {
  const { pace, probe, sync } = paceWith(() => 2_000);
  pace.record(1_000);
  await sync();
  pace.close();
  probe.mockClear();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(probe).not.toHaveBeenCalled();
});

it('does not probe the pool for the quick syncs after a stall', async () => {
  const { pace, probe, blocking, sync } = paceWith(() => 0);
  pace.record(1_000);
  for (let n = 0; n < 100; n++) await sync(1);
  expect(blocking).not.toHaveBeenCalled();
  expect(probe).toHaveBeenCalledOnce();
});

it.each([
  ["the disk's last stall", 2_500, 3_000],
  ['2 s', 1_900, 120],
])('keeps syncs in a busy pool whose wait is shorter than %s', async (_, poolMs, stallMs) => {
  const { pace, blocking, sync } = paceWith(() => poolMs);
  pace.record(stallMs);
  for (let n = 0; n < 300; n++) await sync();
  expect(blocking).not.toHaveBeenCalled();
});

it('does not take the end of a stall, which a sync meets after its wait, for a shorter stall', async () => {
  const { pace, blocking, sync } = paceWith(() => 2_500);
  pace.record(3_000);
  for (let n = 0; n < 100; n++) await sync(n === 5 ? 1_000 : 0);
  expect(blocking).not.toHaveBeenCalled();
});

it('remembers a stall beside a free pool through a later rush', async () => {
  let poolMs = 0;
  const { pace, sync } = paceWith(() => poolMs);
  pace.record(120);
  for (const diskMs of [1, 1_500, 1]) await sync(diskMs);
  poolMs = 2_000;
  for (let n = 0; n < 10; n++) await sync();
  expect(pace.isQuick).toBe(false);
});
