import { contains, type KeyRange, keyAfter, prefixEnd, sharedPrefix } from '../store/key-range.js';
import { RangeReader } from '../store/reader.js';
import type { KvRecord } from '../store/record.js';
import type { Store } from '../store/store.js';
import type { WatchScope } from '../watch/watch-index.js';
import { asciiLength, byteKey, storedKey } from './bytes.js';
import type { EtcdKeys, EtcdPair } from './types.js';

export function pairOf(key: string, { text, created, modified, writes, lease }: KvRecord): EtcdPair {
  return { key, text, created, modified, writes, lease };
}

/** A range of byte strings. */
export function byteRange({ key, end }: EtcdKeys): KeyRange {
  return { start: key, end: end === '' ? keyAfter(key) : end === '\0' ? null : end };
}

/** For a `WatchIndex` of byte strings. */
export function scopeOf(keys: EtcdKeys): WatchScope {
  const range = byteRange(keys);
  const isOneKey = keys.end === '';
  return { prefix: isOneKey ? keys.key : sharedPrefix(range), isOneKey, has: (key) => contains(range, key) };
}

/** The tree's order and byte order agree wherever one side is ASCII, so other bounds are widened to their ASCII prefix. */
function storedRange(keys: EtcdKeys): KeyRange {
  if (keys.end === '') return byteRange({ key: storedKey(keys.key), end: '' });
  const { start, end } = byteRange(keys);
  const [first, last] = [asciiLength(start), asciiLength(end ?? '')];
  return {
    start: first < 0 ? start : `${start.slice(0, first)}\x80`,
    end: last < 0 ? end : prefixEnd(keys.end.slice(0, last)),
  };
}

/** Reads keys in byte order, now or at a revision that the history has. Valid until the store changes. */
export class ByteReader {
  readonly #reader: RangeReader;

  constructor(
    store: Store,
    private readonly keys: EtcdKeys,
    revision = 0,
  ) {
    const position = revision > 0 ? store.history.find('number', revision + 1) : undefined;
    this.#reader = new RangeReader(store, storedRange(keys), position);
  }

  count(): number {
    if (asciiLength(this.keys.key + this.keys.end) < 0) return this.#reader.count();
    const range = byteRange(this.keys);
    let count = 0;
    for (const [key] of this.#reader.pairs()) if (contains(range, byteKey(key))) count++;
    return count;
  }

  /** Only the keys that share an ASCII prefix, followed by another character, are out of order in the tree. They are adjacent. */
  *pairs(): Generator<EtcdPair> {
    const range = byteRange(this.keys);
    const run: EtcdPair[] = [];
    let runPrefix: string | null = null;
    for (const [stored, record] of this.#reader.pairs()) {
      const length = asciiLength(stored);
      const prefix = length < 0 ? null : stored.slice(0, length);
      if (prefix !== runPrefix) yield* run.splice(0).sort(byKey);
      runPrefix = prefix;
      const key = prefix === null ? stored : byteKey(stored);
      if (!contains(range, key)) continue;
      if (prefix === null) yield pairOf(key, record);
      else run.push(pairOf(key, record));
    }
    yield* run.sort(byKey);
  }
}

const byKey = (a: EtcdPair, b: EtcdPair): number => (a.key < b.key ? -1 : 1);
