import { formatKey, type KeyRange } from '@raft/core/storage';
import type { Tables } from './tables.js';

export const allKeys: KeyRange = { start: Buffer.of(0), end: formatKey };

/** Ranges are split by this many bytes of their keys, which is more than a log's or a snapshot's keys have. */
const splitKeyBytes = 32;

export const isEmpty = ({ start, end }: KeyRange): boolean => Buffer.compare(start, end) >= 0;

/**
 * Finds what earlier runs have deleted, for each kind of record with at least `minBytes`. A key's first byte is its
 * kind, and a node deletes each kind from the lowest key up.
 */
export async function findDeleted(tables: Tables, minBytes: number): Promise<KeyRange[]> {
  const found: KeyRange[] = [];
  if ((await tables.bytesIn(allKeys)) < minBytes) return found;
  const kinds = Array.from({ length: 255 }, (_, kind) => ({ start: Buffer.of(kind), end: Buffer.of(kind + 1) }));
  const sizes = await Promise.all(kinds.map((kind) => tables.bytesIn(kind)));
  for (const kind of kinds.filter((_, at) => sizes[at]! >= minBytes)) {
    found.push({ start: kind.start, end: (await tables.firstKeyIn(kind)) ?? kind.end });
  }
  return found;
}

/** Sorts the ranges, and joins those of one kind that have less than `gapBytes` between them. That keeps them few. */
export async function joinRanges(tables: Tables, ranges: readonly KeyRange[], gapBytes: number): Promise<KeyRange[]> {
  const isSmall = async (gap: KeyRange): Promise<boolean> =>
    isEmpty(gap) || (gap.start[0] === gap.end[0] && (await tables.bytesIn(gap)) < gapBytes);
  const joined: KeyRange[] = [];
  for (const range of ranges.toSorted((a, b) => Buffer.compare(a.start, b.start))) {
    const last = joined.at(-1);
    if (last === undefined || !(await isSmall({ start: last.end, end: range.start }))) joined.push(range);
    else if (Buffer.compare(last.end, range.end) < 0) joined[joined.length - 1] = { start: last.start, end: range.end };
  }
  return joined;
}

const toNumber = (key: Uint8Array): bigint => BigInt(`0x${Buffer.concat([key], splitKeyBytes).toString('hex')}`);
const toKey = (number: bigint): Buffer => Buffer.from(number.toString(16).padStart(2 * splitKeyBytes, '0'), 'hex');

/** The beginning of a range, with at most `maxBytes` unless its keys cannot be split there. It is never empty. */
export async function firstSlice(tables: Tables, range: KeyRange, maxBytes: number): Promise<KeyRange> {
  if ((await tables.bytesIn(range)) <= maxBytes) return range;
  let low = toNumber(range.start);
  let slice = range;
  while (toNumber(slice.end) - low > 1n) {
    const middle = (low + toNumber(slice.end)) / 2n;
    const shorter = { start: range.start, end: toKey(middle) };
    const bytes = await tables.bytesIn(shorter);
    if (bytes < maxBytes / 2) low = middle;
    else if (bytes > maxBytes) slice = shorter;
    else return shorter;
  }
  return slice;
}
