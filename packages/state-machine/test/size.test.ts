import { expect, it } from 'vitest';
import { sizeOf } from '../src/values/size.ts';

const records = (count) =>
  Array.from({ length: count }, (_, i) => [`${i}`.padStart(10), { text: 'x'.repeat(70), n: i }]);

it.each([
  ['Map', (entries) => new Map(entries)],
  ['object', Object.fromEntries],
])('the size of a large %s is estimated from a part, and counts the fields after it', (_, collect) => {
  const bytes = sizeOf({ all: collect(records(100_000)), file: new Uint8Array(5_000_000) });
  // A record has 10 + 70 + 8 bytes, 5 for the names of its fields, and 8 for itself.
  expect(bytes / (101 * 100_000 + 5_000_000)).toBeCloseTo(1, 2);
});

it('an estimate reads a bounded number of items', () => {
  let reads = 0;
  const item = {
    get n() {
      return ++reads;
    },
  };
  sizeOf({ list: Array(1_000).fill(Array(1_000).fill(item)) });
  expect(reads).toBeLessThan(40_000);
});
