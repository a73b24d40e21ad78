import { mock } from 'node:test';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { systemClock } from '../../src/index.js';

it("a timer beyond Node's maximum delay waits, instead of firing every millisecond", async () => {
  const warnings: string[] = [];
  const onWarning = ({ name }: Error): unknown => warnings.push(name);
  process.on('warning', onWarning);
  const timer = systemClock.setTimer(() => warnings.push('fired'), 2 ** 32);
  await new Promise((resolve) => setTimeout(resolve, 30));
  timer.cancel();
  process.off('warning', onWarning);
  expect(warnings).toEqual([]);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  mock.timers.reset();
});

describe.each([
  ['Vitest', () => vi.useFakeTimers(), (ms) => vi.advanceTimersByTime(ms)],
  [
    'Vitest, for setTimeout alone',
    () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }),
    (ms) => vi.advanceTimersByTime(ms),
  ],
  ['node:test', () => mock.timers.enable(), (ms) => mock.timers.tick(ms)],
  ['node:test, for setTimeout alone', () => mock.timers.enable({ apis: ['setTimeout'] }), (ms) => mock.timers.tick(ms)],
])('with the fake timers of %s', (_, enable, advance) => {
  it('a timer fires at its fake time, unless it was cancelled', () => {
    enable();
    const start = systemClock.now();
    const fired = [];
    systemClock.setTimer(() => fired.push(systemClock.now() - start), 60_000);
    systemClock.setTimer(() => fired.push('cancelled'), 10).cancel();
    advance(59_999);
    expect(fired).toEqual([]);
    advance(1);
    expect(fired).toEqual([60_000]);
  });

  it('time never goes back when they are turned on or off', () => {
    const before = systemClock.now();
    enable();
    expect(systemClock.now()).toBeGreaterThanOrEqual(before);
    advance(5_000);
    const during = systemClock.now();
    vi.useRealTimers();
    mock.timers.reset();
    expect(during).toBeGreaterThanOrEqual(before + 5_000);
    expect(systemClock.now()).toBeGreaterThanOrEqual(during);
  });

  it('a deferred callback runs once, also if the time is not advanced', async () => {
    enable();
    let runs = 0;
    await new Promise((resolve) => systemClock.defer(() => resolve(runs++)));
    advance(10);
    expect(runs).toBe(1);
  });
});

it('setting the fake date does not move the monotonic time', () => {
  vi.useFakeTimers();
  const before = systemClock.now();
  vi.setSystemTime('2100-01-01T00:00:00Z');
  expect([systemClock.now(), systemClock.wallNow()]).toEqual([before, Date.parse('2100-01-01T00:00:00Z')]);
});

it('a timer is not early even if a replaced setTimeout is', async () => {
  const real = setTimeout;
  vi.stubGlobal('setTimeout', (callback, delayMs) => real(callback, delayMs / 10));
  const start = performance.now();
  await new Promise((resolve) => systemClock.setTimer(resolve, 30));
  expect(performance.now() - start).toBeGreaterThanOrEqual(30);
});
