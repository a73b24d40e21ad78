import { expect, test } from 'vitest';
import { compare } from '../../bench/lib/compare.mjs';
import type { Subject } from '../../bench/lib/measure.mjs';

const quiet = { windowMs: 1, quick: true, log: () => undefined };

test('a ratio is the median of those of neighbouring windows, not of the medians', async () => {
  // The machine halves its speed from round to round; the second subject is always 3 times as fast.
  const rates = { slow: [800, 400, 200], fast: [2_400, 1_200, 600] };
  const rows = await compare([subject('slow', rates.slow), subject('fast', rates.fast)], [{ clients: 1, bytes: 8 }], {
    ...quiet,
    rounds: 3,
  });
  expect(rows.map(({ subject, median }) => [subject, median.operationsPerSecond])).toEqual([
    ['slow', 400],
    ['fast', 1_200],
  ]);
  expect(rows[1]?.against.slow?.operationsPerSecond).toBeCloseTo(3);
  expect(rows[0]?.against.fast?.operationsPerSecond).toBeCloseTo(1 / 3);
});

test('the subjects take turns at being first', async () => {
  const order: string[] = [];
  const subjects = ['a', 'b'].map((name) => subject(name, [1, 1, 1], () => order.push(name)));
  await compare(subjects, [{ clients: 1, bytes: 8 }], { ...quiet, rounds: 3 });
  expect(order.join('')).toBe('abbaab');
});

test('the CPU time of every process counts for an operation', async () => {
  const [row] = await compare([subject('one', [100])], [{ clients: 1, bytes: 8 }], { ...quiet, rounds: 1 });
  // Two members that each use 500 µs in a window of 100 operations.
  expect(row?.median.cpuMicrosPerOperation).toBe(10);
});

test('a subject that completes no operation is an error with the cause', async () => {
  const broken = subject('broken', [0]);
  await expect(compare([broken], [{ clients: 1, bytes: 8 }], { ...quiet, rounds: 1 })).rejects.toThrow(
    'broken completed no operation within 1 ms: it is down',
  );
});

/** Answers `rates[round]` operations in a second of every measured window. */
function subject(name: string, rates: readonly number[], onWindow: () => void = () => undefined): Subject {
  let loads = 0;
  let cpuMicros = 0;
  const usage = async () => {
    cpuMicros += 500;
    return { cpuMicros, residentBytes: 1 };
  };
  return {
    name,
    members: [
      { name: 'leader', usage },
      { name: 'follower', usage: async () => ({ cpuMicros: cpuMicros, residentBytes: 1 }) },
    ],
    async load() {
      // Every other load warms up.
      const operations = rates[loads >> 1] ?? 0;
      if (loads++ % 2 === 1) onWindow();
      const latencyMicros = { p50: 1, p99: 1, p999: 1 };
      return { operations, failures: 0, failure: 'it is down', durationMs: 1_000, latencyMicros };
    },
    stop: async () => undefined,
  };
}
