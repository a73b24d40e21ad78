import { expect, test } from 'vitest';
import { floors, judge } from '../../bench/floors.mjs';

const row = (ratio: number, p99 = 1) => ({
  rows: [1, 64, 256, 1_024].map((clients) => ({
    subject: 'tcp + sqlite',
    clients,
    against: { probe: { operationsPerSecond: ratio, p50Micros: 1, p99Micros: p99, cpuMicrosPerOperation: 1 } },
  })),
});

test('every floor of a suite is judged by itself', () => {
  const verdicts = judge('cluster', row(0.55, 4));
  expect(verdicts.map(({ figure, bound, met }) => [figure, bound, met])).toEqual([
    [0.55, 'at least 0.6', false],
    [0.55, 'at least 0.5', true],
    [0.55, 'at least 0.5', true],
    [0.55, 'at least 0.5', true],
    [4, 'at most 3', false],
  ]);
});

test('large commands must be bounded by their bytes, not by their number', () => {
  const verdictWith = (perSecond: (bytes: number) => number) => {
    const rows = [4_096, 16_384].map((bytes) => ({
      subject: 'tcp + sqlite',
      bytes,
      median: { operationsPerSecond: perSecond(bytes) },
    }));
    return judge('sizes', { rows });
  };
  expect(verdictWith((bytes) => 2 ** 25 / bytes)).toMatchObject([{ figure: 1, met: true }]);
  expect(verdictWith(() => 2_000)).toMatchObject([{ figure: 0.25, met: false }]);
});

test('a figure that was not measured meets no floor', () => {
  for (const suite of new Set(floors.map((floor) => floor.suite))) {
    const nothing = {
      rows: [],
      kills: { median: Number.NaN },
      transfers: { it: { median: Number.NaN } },
      growth: undefined,
      costs: [],
      loops: [{ overdue: Number.NaN }],
    };
    const verdicts = judge(suite, nothing);
    expect(verdicts.length, suite).toBeGreaterThan(0);
    for (const { what, met } of verdicts) expect(met, what).toBe(false);
  }
});
