import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Histogram } from '../../../src/node/telemetry/histogram.js';

describe('a histogram', () => {
  it('gives percentiles that are off by at most five percent', async () => {
    const durations = fc.array(fc.double({ min: 0.01, max: 100_000, noNaN: true }), { minLength: 1, maxLength: 200 });
    await fc.assert(
      fc.property(durations, fc.constantFrom(0.5, 0.95, 0.99), (values, quantile) => {
        const histogram = new Histogram();
        for (const value of values) histogram.record(value);
        const exact = [...values].sort((a, b) => a - b)[Math.ceil(values.length * quantile) - 1]!;
        expect(Math.abs(histogram.percentile(quantile) - exact) / exact).toBeLessThanOrEqual(0.05);
      }),
    );
  });

  it('counts each value of a batch', () => {
    const histogram = new Histogram();
    histogram.record(1, 98);
    histogram.record(100, 2);
    expect(histogram.mean).toBeCloseTo(2.98);
    expect(histogram.percentile(0.95)).toBeLessThan(2);
    expect(histogram.percentile(0.99)).toBeGreaterThan(90);
  });

  it('reports 0 while it is empty, and drops values after two periods', () => {
    const histogram = new Histogram();
    expect([histogram.mean, histogram.percentile(0.5)]).toEqual([0, 0]);
    histogram.record(10);
    histogram.rotate();
    expect(histogram.percentile(0.5)).toBeGreaterThan(9);
    histogram.rotate();
    expect([histogram.mean, histogram.percentile(0.5)]).toEqual([0, 0]);
  });

  it('clamps values that are outside its range', () => {
    const histogram = new Histogram();
    histogram.record(0);
    histogram.record(-1);
    expect(histogram.percentile(1)).toBeLessThanOrEqual(0.001);
    histogram.record(1e12);
    expect(histogram.percentile(1)).toBeGreaterThan(900_000);
  });
});
