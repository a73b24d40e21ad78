import type { BatchOp, KeyValue, RangeOptions } from '@raft/core';
import { checksum, type KeyRange, type StoredRecord } from '@raft/core/storage';
import { unpack } from './packed-batch.js';

/** One character per byte, so that names sort like their keys. */
const nameOf = (key: Uint8Array): string => Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');

/** Returns a copy, because the caller may modify it. */
const stored = ({ key, value }: KeyValue): StoredRecord => ({
  key: Buffer.from(key),
  value: Buffer.from(value),
  sum: checksum(key, value),
});

/** An in-memory copy of the table `change_buffer`: records that are newer than those in `kv`. */
export class ChangeBuffer {
  /** A write only appends its batch here. The next read indexes the batches in `#byName`. */
  readonly #unread: Buffer[] = [];
  readonly #byName = new Map<string, KeyValue>();
  #size = 0;

  /** Records that were added; one that was written twice counts twice. */
  get size(): number {
    return this.#size;
  }

  add(packed: Buffer, records: number): void {
    this.#unread.push(packed);
    this.#size += records;
  }

  clear(): void {
    this.#unread.length = 0;
    this.#byName.clear();
    this.#size = 0;
  }

  get(key: Uint8Array): StoredRecord | undefined {
    const record = this.#latest().get(nameOf(key));
    return record && stored(record);
  }

  /**
   * Overlays the buffered records on `kv`'s result for the same range. The buffer has no deletions, so the result is
   * complete.
   */
  overlay(older: StoredRecord[], range: KeyRange, { limit, reverse = false }: RangeOptions): StoredRecord[] {
    const latest = this.#latest();
    const start = nameOf(range.start);
    const end = nameOf(range.end);
    const newer = [...latest.keys()].filter((name) => name >= start && name < end);
    if (newer.length === 0) return older;
    const olderByName = new Map(older.map((record) => [nameOf(record.key), record]));
    const names = [...new Set([...olderByName.keys(), ...newer])].sort();
    if (reverse) names.reverse();
    return names.slice(0, limit).map((name) => {
      const record = latest.get(name);
      return record === undefined ? olderByName.get(name)! : stored(record);
    });
  }

  /** The steps that bring `kv` up to date. */
  toOps(): BatchOp[] {
    return Array.from(this.#latest().values(), ({ key, value }) => ({ type: 'set', key, value }));
  }

  #latest(): ReadonlyMap<string, KeyValue> {
    for (const packed of this.#unread.splice(0)) {
      for (const record of unpack(packed)) this.#byName.set(nameOf(record.key), record);
    }
    return this.#byName;
  }
}
