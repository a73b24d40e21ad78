/**
 * Converts a request's keys to ranges that can be compared with permissions. A permission is a range of byte strings
 * (one character per UTF-8 byte). `KvClient` requests order keys by UTF-16 code units instead, and the two orders can
 * differ for keys that are not ASCII.
 */

import type { Keys } from '../engine/operations.js';
import { asciiLength, byteKey } from '../store/byte-keys.js';
import { type KeyRange, keyAfter, prefixEnd, sharedPrefix } from '../store/key-range.js';

/** The byte strings that begin with these bytes. */
export function bytePrefixRange(start: string): KeyRange {
  let length = start.length;
  while (start[length - 1] === '\xff') length--;
  return { start, end: prefixEnd(start.slice(0, length)) };
}

/** A range of byte strings that contains all of `keys`, and may be wider. Null if `keys` is an empty range. */
export function byteRangeOf(keys: Keys): KeyRange | null {
  if (keys.kind === 'one') {
    const start = byteKey(keys.key);
    return { start, end: keyAfter(start) };
  }
  const { start, end } = keys.range;
  if (end !== null && end <= start) return null;
  if (keys.kind === 'byteRange' || asciiLength(start + (end ?? '')) < 0) return keys.range;
  // A bound is not ASCII, so widen the range until it is valid in byte order too. Keep the prefix that all its keys
  // share, up to any lone surrogate, which has no UTF-8 encoding. After that prefix, keep each bound only up to its
  // first non-ASCII character.
  const shared = sharedPrefix(keys.range).split(/\p{Surrogate}/u, 1)[0]!;
  const trusted = (bound: string): string => {
    const length = asciiLength(bound.slice(shared.length));
    return length < 0 ? bound : bound.slice(0, shared.length + length);
  };
  const last = end?.startsWith(shared) === true ? trusted(end) : shared;
  return { start: byteKey(trusted(start)), end: last === end ? byteKey(last) : bytePrefixRange(byteKey(last)).end };
}

/** The union of ranges. */
export class RangeSet {
  /** Sorted. No two overlap or touch. */
  readonly #ranges: { readonly start: string; end: string | null }[] = [];
  /** The start of each original range, before overlapping ranges were merged. Sorted, without duplicates. */
  readonly starts: readonly string[];

  constructor(ranges: readonly KeyRange[]) {
    this.starts = [...new Set(ranges.map(({ start }) => start))].sort();
    for (const { start, end } of ranges.toSorted(byStart)) {
      const last = this.#ranges.at(-1);
      if (last === undefined || (last.end !== null && last.end < start)) this.#ranges.push({ start, end });
      else if (last.end !== null && (end === null || end > last.end)) last.end = end;
    }
  }

  get ranges(): readonly KeyRange[] {
    return this.#ranges;
  }

  get isEmpty(): boolean {
    return this.#ranges.length === 0;
  }

  covers({ start, end }: KeyRange): boolean {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#ranges[middle]!.start <= start) low = middle + 1;
      else high = middle;
    }
    const around = this.#ranges[low - 1];
    return around !== undefined && (around.end === null || (end !== null && end <= around.end));
  }
}

export function byStart(a: KeyRange, b: KeyRange): number {
  return a.start < b.start ? -1 : Number(a.start > b.start);
}
