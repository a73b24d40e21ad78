import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blockHeaderBytes, EntryBlock, EntryType, entrySize } from '../../src/contracts/entry-block.js';
import { batches, corrupt, times } from './entry-block-setup.js';

describe('a block of entries', () => {
  it('is unchanged after encoding and decoding', () => {
    const places = fc.record({
      index: fc.integer({ min: 1, max: 2 ** 52 }),
      term: fc.integer({ min: 0, max: 2 ** 52 }),
    });
    fc.assert(
      fc.property(batches, places, fc.double({ noNaN: true }), (batch, { index, term }, clusterTime) => {
        const block = EntryBlock.encode(index, term, { ...times, clusterTime }, batch);
        const read = EntryBlock.decode(Uint8Array.from(block.bytes));
        expect(read).toMatchObject({
          firstIndex: index,
          term,
          count: batch.length,
          lastIndex: index + batch.length - 1,
        });
        expect(read.entries()).toEqual(
          batch.map(({ type, data, trace = '' }, i) => ({
            index: index + i,
            term,
            type,
            data: Buffer.from(data),
            trace,
            clusterTime,
            wallTime: times.wallTime,
          })),
        );
        expect(read.byteLength).toBe(blockHeaderBytes + batch.reduce((sum, entry) => sum + entrySize(entry), 0));
      }),
    );
  });
});

describe('corruption', () => {
  const batch = [
    { type: EntryType.normal, data: Buffer.from('one'), trace: 'trace' },
    { type: EntryType.noop, data: Buffer.alloc(0) },
  ];
  const { bytes } = EntryBlock.encode(5, 3, times, batch);

  it('of any single byte is detected, whatever its new value', () => {
    for (let at = 0; at < bytes.length; at++) {
      for (let flip = 1; flip < 256; flip++) {
        const damaged = Buffer.from(bytes);
        damaged[at]! ^= flip;
        if (corrupt(damaged) === undefined) expect.fail(`byte ${at} with ${flip} went unnoticed`);
      }
    }
    expect(corrupt(bytes)).toBeUndefined();
  });
});
