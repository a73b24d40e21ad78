import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SizeIndex } from '../../src/log/size-index.js';

const markBytes = 64 * 1024;
const sizes = fc.array(fc.integer({ min: 1, max: 50_000 }), { minLength: 1, maxLength: 40 });

describe('the size index of a log', () => {
  it('ends each read within its limit, for any mix of sizes, and after a truncation and a compaction', async () => {
    const size = fc.oneof(fc.integer({ min: 1, max: 30_000 }), fc.integer({ min: 500_000, max: 1_000_000 }));
    const mix = fc.array(size, { minLength: 1, maxLength: 60, size: 'max' });
    await fc.assert(
      fc.property(mix, mix, fc.nat(), fc.nat(), (first, later, cut, compacted) => {
        const index = new SizeIndex();
        for (const [at, bytes] of first.entries()) index.append(at + 1, bytes);
        const blocks = first.slice(0, cut % first.length);
        index.truncateFrom(blocks.length + 1, 0);
        for (const bytes of later) index.append(blocks.push(bytes), bytes);
        index.compactTo(compacted % blocks.length);
        for (let from = 1 + (compacted % blocks.length); from <= blocks.length; from++) {
          const read = blocks.slice(from - 1, index.endOfRead(from, 20, 1_000_000));
          expect(read.length >= 1 && read.length <= 20).toBe(true);
          expect(read.reduce((sum, bytes) => sum + bytes)).toBeLessThanOrEqual(1_000_000);
        }
      }),
    );
  });

  it('ends a read of small blocks after about 2,000 of them', () => {
    const index = new SizeIndex();
    for (let last = 1; last <= 10_000; last++) index.append(last, 256);
    expect(index.endOfRead(1, 10_000, 4_000_000)).toBe(2_048);
  });

  it('overestimates by less than 64 KiB, and never underestimates', async () => {
    await fc.assert(
      fc.property(sizes, (blocks) => {
        const index = new SizeIndex();
        for (const [i, bytes] of blocks.entries()) index.append(i + 1, bytes);
        expect(index.bytes).toBe(sum(blocks));
        for (let after = 0; after <= blocks.length; after++) {
          const error = index.bytesAfter(after) - sum(blocks.slice(after));
          expect(error).toBeGreaterThanOrEqual(0);
          expect(error).toBeLessThan(markBytes);
        }
      }),
    );
  });

  it('finds an index after which the log has at most the given bytes', async () => {
    await fc.assert(
      fc.property(sizes, fc.nat(2_000_000), (blocks, wanted) => {
        const index = new SizeIndex();
        for (const [i, bytes] of blocks.entries()) index.append(i + 1, bytes);
        const found = index.indexWithin(wanted);
        if (found === 0) expect(sum(blocks)).toBeLessThanOrEqual(wanted);
        else expect(sum(blocks.slice(found))).toBeLessThanOrEqual(wanted);
      }),
    );
  });

  it('finds an index up to which the log has the given bytes, with an excess below 64 KiB', () => {
    const index = new SizeIndex();
    for (let i = 1; i <= 100; i++) index.append(i, 10_000);
    index.compactTo(20);
    const first = 100 - index.bytes / 10_000;
    const found = index.indexAfter(300_000);
    expect((found - first) * 10_000).toBeGreaterThanOrEqual(300_000);
    expect((found - first) * 10_000).toBeLessThan(300_000 + markBytes + 10_000);
    expect(index.indexAfter(index.bytes + 1)).toBe(Number.POSITIVE_INFINITY);
  });

  it('does not drift when the end is overwritten again and again', () => {
    const index = new SizeIndex();
    index.append(1, 100_000);
    for (let i = 0; i < 1_000; i++) {
      index.append(2, 10_000);
      index.truncateFrom(2, 10_000);
    }
    expect(index.bytes).toBe(100_000);
  });

  it('does not count compacted entries', () => {
    const index = new SizeIndex();
    for (let i = 1; i <= 10; i++) index.append(i, markBytes);
    index.compactTo(4);
    expect(index.bytes).toBe(6 * markBytes);
    expect(index.bytesAfter(7)).toBe(3 * markBytes);
    index.clear();
    expect(index.bytes).toBe(0);
  });
});

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
