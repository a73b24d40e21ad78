import { describe, expect, it } from 'vitest';
import { IndexTimes } from '../../../src/node/telemetry/index-times.js';

describe('the recorded times of a growing index', () => {
  it('are bounded in number, at the cost of precision', () => {
    const times = new IndexTimes();
    for (let index = 1; index <= 100_000; index++) times.poll(index, index);
    for (const lag of [1, 10, 1_000, 50_000, 99_000]) {
      const told = times.since(100_000 - lag, 100_000);
      expect(told).toBeLessThanOrEqual(lag);
      expect(told).toBeGreaterThanOrEqual(0.85 * lag - 1);
    }
  });
});
