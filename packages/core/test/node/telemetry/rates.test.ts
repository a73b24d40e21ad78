import { describe, expect, it } from 'vitest';
import { IndexTimes } from '../../../src/node/telemetry/index-times.js';
import { Rates } from '../../../src/node/telemetry/rates.js';

describe('rates', () => {
  it('are computed over the last period, and the error rate over the last minute', () => {
    const rates = new Rates({ at: 0, applied: 0, failed: 0 }, { statsPeriodMs: 10_000 });
    const at = (second: number) => ({
      at: second * 1_000,
      applied: second < 100 ? 50 * second : 5_000,
      failed: second,
    });
    for (let second = 1; second <= 100; second++) rates.poll(at(second));
    expect(rates.perSecond(at(100))).toBe(50);
    expect(rates.errorShare(at(100))).toBeCloseTo(0.02);
    for (let second = 101; second <= 200; second++) rates.poll(at(second));
    expect(rates.perSecond(at(200))).toBe(0);
    expect(rates.errorShare(at(200))).toBe(0);
  });

  it('can cover a period that is longer than a minute', () => {
    const rates = new Rates({ at: 0, applied: 0, failed: 0 }, { statsPeriodMs: 300_000 });
    const at = (second: number) => ({ at: second * 1_000, applied: Math.min(second, 60), failed: 0 });
    for (let second = 1; second <= 240; second++) rates.poll(at(second));
    expect(rates.perSecond(at(240))).toBe(60 / 240);
  });

  it('are not inflated right after the start', () => {
    const rates = new Rates({ at: 0, applied: 0, failed: 0 }, { statsPeriodMs: 10_000 });
    expect(rates.perSecond({ at: 1, applied: 7, failed: 0 })).toBe(7);
  });
});

describe('the recorded times of a growing index', () => {
  it('tell how long ago the index first exceeded a given value, or 0 if it has not yet', () => {
    const times = new IndexTimes();
    times.poll(10, 1_000);
    times.poll(10, 2_000);
    times.poll(20, 3_000);
    expect(times.since(20, 9_000)).toBe(0);
    expect(times.since(15, 9_000)).toBe(6_000);
    expect(times.since(5, 9_000)).toBe(8_000);
  });

  it('are reset when a log was replaced by a shorter one', () => {
    const times = new IndexTimes();
    times.poll(100, 0);
    times.poll(50, 1_000);
    expect(times.since(40, 1_500)).toBe(500);
  });

  it('are bounded in number, at the cost of precision', { tags: ['variant'] }, () => {
    const times = new IndexTimes();
    for (let index = 1; index <= 100_000; index++) times.poll(index, index);
    for (const lag of [1, 10, 1_000, 50_000, 99_000]) {
      const told = times.since(100_000 - lag, 100_000);
      expect(told).toBeLessThanOrEqual(lag);
      expect(told).toBeGreaterThanOrEqual(0.85 * lag - 1);
    }
  });
});
