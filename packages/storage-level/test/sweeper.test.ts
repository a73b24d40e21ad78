import { expect, it, vi } from 'vitest';
import { Sweeper } from '../src/sweeper.js';

const mebibyte = 2 ** 20;

it('a sweep frees all of a range that is too large for one compaction', async () => {
  // Each of these deleted keys takes 10 MiB until it is compacted.
  let keys = Array.from({ length: 100 }, (_, index) => Buffer.from(`l${1000 + index}`));
  const isIn = (key, { start, end }) => key.compare(start) >= 0 && key.compare(end) < 0;
  const tables = {
    bytesIn: async (range) => keys.filter((key) => isIn(key, range)).length * 10 * mebibyte,
    firstKeyIn: async () => undefined,
    freeBytes: async () => Number.POSITIVE_INFINITY,
    compact: vi.fn(async (range) => {
      keys = keys.filter((key) => !isIn(key, range));
    }),
  };
  const onError = vi.fn();
  await new Sweeper(tables, 4 * mebibyte, onError).idle();
  expect(onError).not.toHaveBeenCalled();
  expect(keys).toHaveLength(0);
  expect(tables.compact.mock.calls.length).toBeGreaterThanOrEqual(4);
});
