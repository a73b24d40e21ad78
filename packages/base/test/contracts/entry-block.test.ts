import { crc32 } from 'node:zlib';
import { EntryBlock, EntryType, isFatal, type Proposal } from '@raft/base';
import { blockHeaderBytes, entrySize } from '@raft/base/internal';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';

const types = fc.constantFrom(...Object.values(EntryType));
const proposals: fc.Arbitrary<Proposal> = fc.record(
  {
    type: types,
    data: fc.uint8Array({ maxLength: 40 }),
    trace: fc.string({ unit: 'binary-ascii', maxLength: 60 }),
  },
  { requiredKeys: ['type', 'data'] },
);
const batches = fc.array(proposals, { minLength: 1, maxLength: 12 });
const times = { clusterTime: 12.5, wallTime: 1_700_000_000_000 };

function corrupt(bytes: Uint8Array): unknown {
  try {
    EntryBlock.decode(bytes);
  } catch (error) {
    return error;
  }
  return undefined;
}

/** The same bytes with a valid checksum: corruption that only the structure reveals. */
function resealed(bytes: Buffer): Buffer {
  bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
  return bytes;
}

describe('a block of entries', () => {
  it('gives the same bytes for the same entries', async () => {
    await fc.assert(
      fc.property(batches, (batch) => {
        const one = EntryBlock.encode(3, 2, times, batch);
        const two = EntryBlock.encode(3, 2, times, batch);
        expect(one.bytes.equals(two.bytes)).toBe(true);
      }),
    );
  });

  it('gives a slice that equals a block encoded from the same entries', async () => {
    await fc.assert(
      fc.property(batches, fc.nat(11), fc.nat(11), (batch, a, b) => {
        const block = EntryBlock.encode(7, 2, times, batch);
        const [from, to] = [Math.min(a, b) % batch.length, Math.max(a, b) % batch.length].sort((x, y) => x - y) as [
          number,
          number,
        ];
        const part = block.slice(7 + from, 7 + to);
        expect(part.bytes.equals(EntryBlock.encode(7 + from, 2, times, batch.slice(from, to + 1)).bytes)).toBe(true);
        expect(EntryBlock.decode(part.bytes).entries()).toEqual(block.entries(7 + from, 7 + to));
      }),
    );
  });

  it('returns itself for a slice of its full range', () => {
    const block = EntryBlock.encode(7, 2, times, [{ type: 0, data: Buffer.from('x') }]);
    expect(block.slice(7, 7)).toBe(block);
  });

  it('reports which entry types it contains', async () => {
    await fc.assert(
      fc.property(batches, (batch) => {
        const block = EntryBlock.encode(1, 1, times, batch);
        for (const type of Object.values(EntryType)) {
          expect(block.has(type)).toBe(batch.some((entry) => entry.type === type));
        }
      }),
    );
  });

  it('rejects a trace that does not fit', () => {
    const entry = { type: EntryType.normal, data: Buffer.alloc(0), trace: 'x'.repeat(256) };
    expect(() => EntryBlock.encode(1, 1, times, [entry])).toThrow(/256 bytes/);
  });

  it('is unchanged after encoding and decoding', async () => {
    const places = fc.record({
      index: fc.integer({ min: 1, max: 2 ** 52 }),
      term: fc.integer({ min: 0, max: 2 ** 52 }),
    });
    await fc.assert(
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

  it('by missing or extra bytes at the end is detected', () => {
    for (let length = 0; length < bytes.length; length++) expect(corrupt(bytes.subarray(0, length))).toBeDefined();
    expect(corrupt(Buffer.concat([bytes, Buffer.alloc(1)]))).toBeDefined();
  });

  it('is reported as a fatal error with its own code', () => {
    const error = corrupt(bytes.subarray(0, 20));
    expect(error).toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    expect(isFatal(error)).toBe(true);
  });

  it('of the structure is detected even if the checksum is valid', () => {
    const change = (edit: (copy: Buffer) => void): unknown => {
      const copy = Buffer.from(bytes);
      edit(copy);
      return corrupt(resealed(copy));
    };
    expect(change(() => undefined)).toBeUndefined();
    expect(change((copy) => copy.writeUInt32LE(0, 40))).toMatchObject({ message: expect.stringContaining('empty') });
    expect(change((copy) => copy.writeUInt32LE(3, 40))).toMatchObject({ message: expect.stringContaining('past') });
    expect(change((copy) => copy.writeUInt32LE(1, 40))).toMatchObject({ message: expect.stringContaining('fill') });
    expect(change((copy) => copy.writeUInt32LE(2 ** 32 - 1, 40))).toBeDefined();
    expect(change((copy) => copy.writeUInt32LE(2 ** 31, blockHeaderBytes + 2))).toBeDefined();
    expect(change((copy) => copy.fill(0, 8, 16))).toBeDefined();
    expect(change((copy) => copy.fill(255, 8, 16))).toBeDefined();
  });

  it.each([
    ['a log entry has type 9', 9, blockHeaderBytes],
    ['a log block has version 2', 2, 4],
  ])('mixed versions: a block is rejected because %s', (reason, value, offset) => {
    const newer = Buffer.from(bytes);
    newer.writeUInt8(value, offset);
    expect(corrupt(resealed(newer))).toMatchObject({
      code: 'RAFT_UNSUPPORTED_VERSION',
      message: expect.stringContaining(reason),
    });
  });

  it('arbitrary bytes are either decoded or rejected, and cause no unexpected error', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 120 }), (noise) => {
        const sealed = Buffer.concat([Buffer.alloc(4), Buffer.from([1, 0, 0, 0]), Buffer.from(noise)]);
        const error = corrupt(resealed(sealed));
        if (error !== undefined) {
          expect(error).toMatchObject({ code: expect.stringMatching(/^RAFT_(STORAGE_CORRUPT|UNSUPPORTED_VERSION)$/) });
        }
      }),
      { numRuns: 500 },
    );
  });

  it('of any single byte is detected, whatever its new value', { tags: ['variant'] }, () => {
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

describe('a block that is read in several ranges', () => {
  it('is scanned only a few times, not once per range', () => {
    const count = 200;
    const entry = { type: EntryType.normal, data: Buffer.from('x') };
    const block = EntryBlock.encode(1, 1, times, new Array<Proposal>(count).fill(entry));
    const lengthsRead = vi.spyOn(block.bytes, 'readUInt32LE');
    for (let index = 1; index <= count; index++) {
      block.entries(index, index);
      block.payload(index, index);
    }
    expect(lengthsRead.mock.calls.length).toBeLessThanOrEqual(3 * count);
  });

  it('returns the same entries in whatever order the ranges are read', async () => {
    await fc.assert(
      fc.property(batches, fc.array(fc.tuple(fc.nat(), fc.nat())), (batch, questions) => {
        const block = EntryBlock.encode(5, 1, times, batch);
        for (const [start, length] of questions) {
          const skipped = start % batch.length;
          const part = EntryBlock.encode(5 + skipped, 1, times, batch.slice(skipped, skipped + 1 + (length % 4)));
          const { firstIndex, lastIndex } = part;
          expect(block.entries(firstIndex, lastIndex)).toEqual(part.entries());
          expect(block.payload(firstIndex, lastIndex)).toEqual(part.bytes.subarray(blockHeaderBytes));
        }
      }),
    );
  });
});
