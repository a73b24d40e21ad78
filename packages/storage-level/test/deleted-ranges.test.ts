import { expect, it } from 'vitest';
import { firstSlice, isEmpty, joinRanges } from '../src/deleted-ranges.js';

const range = (start, end) => ({ start: Buffer.from(start), end: Buffer.from(end) });

/** Tables in which each key takes one byte. */
const tablesWith = (keys) => ({
  bytesIn: async ({ start, end }) =>
    keys.map((key) => Buffer.from(key)).filter((key) => key.compare(start) >= 0 && key.compare(end) < 0).length,
});

async function sliceSizes(prefix) {
  const tables = tablesWith(Array.from({ length: 100 }, (_, index) => `${prefix}${1000 + index}`));
  const sizes = [];
  for (let rest = range('l', 'm'); !isEmpty(rest);) {
    const slice = await firstSlice(tables, rest, 20);
    sizes.push(await tables.bytesIn(slice));
    rest = { start: slice.end, end: rest.end };
  }
  return sizes;
}

it('a large range is covered by few slices of a bounded size', async () => {
  const sizes = await sliceSizes('l');
  expect(sizes.reduce((sum, size) => sum + size)).toBe(100);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(20);
  expect(sizes.length).toBeLessThanOrEqual(10);
});

it('keys that are too alike to be split form one slice', async () => {
  expect(await sliceSizes('l'.repeat(40))).toEqual([100, 0]);
});

it('ranges are joined unless data lie between them, or they are of different kinds', async () => {
  const ranges = [range('l', 'l5'), range('d3', 'd4'), range('d1', 'd2'), range('l1', 'l2'), range('d6', 'd7')];
  expect(await joinRanges(tablesWith(['d5']), ranges, 1)).toEqual([
    range('d1', 'd4'),
    range('d6', 'd7'),
    range('l', 'l5'),
  ]);
});
