import { afterEach, expect, it, vi } from 'vitest';
import { Pace } from '../../src/storage/pace.js';

const after = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

afterEach(() => void vi.useRealTimers());

it.each([
  ['returns to the event loop if it only waits for a busy pool', 3_000, 0, true],
  ['stays in the pool if the disk keeps stalling', 0, 3_000, false],
  ['stays in a busy pool if the disk keeps stalling', 3_000, 500, false],
])('after a stall, a sync %s', async (_, poolMs, diskMs, returns) => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] });
  const pace = new Pace(Pace.quickMs, () => after(poolMs));
  const blocking = vi.fn();
  pace.record(120);
  for (let n = 0; n < 5; n++) {
    await Promise.all([pace.run(blocking, () => after(poolMs + diskMs)), vi.runAllTimersAsync()]);
  }
  expect(blocking.mock.calls.length > 0).toBe(returns);
});

it.each([
  ['keeps the next syncs off the event loop', 0, false],
  ['is forgotten if the pool proves to be busy', 2_000, true],
])('a first stall in the background %s', async (_, poolMs, isQuick) => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] });
  const pace = new Pace(Pace.quickMs, () => after(poolMs));
  const blocking = () => void vi.advanceTimersByTime(2);
  const sync = (ms: number) => Promise.all([pace.run(blocking, () => after(ms)), vi.runAllTimersAsync()]);
  while (pace.isQuick) await sync(2);
  await sync(2_000);
  expect(pace.isQuick).toBe(false);
  await sync(poolMs + 2);
  expect(pace.isQuick).toBe(isQuick);
});

it('keeps syncs off the event loop while a disk stalls now and then, and fills the pool each time', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] });
  let poolMs = 0;
  const pace = new Pace(Pace.quickMs, () => after(poolMs));
  const blocking = vi.fn();
  pace.record(300);
  for (let n = 0; n < 200; n++) {
    poolMs = n % 2 === 0 ? 300 : 0;
    await Promise.all([pace.run(blocking, () => after(poolMs)), vi.runAllTimersAsync()]);
  }
  expect(blocking).not.toHaveBeenCalled();
});
