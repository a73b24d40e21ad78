import type { BatchOp, KeyValue, RangeOptions, Storage, WriteOptions } from '@raft/core';
import { decodeLastValue, encodeLastValue, encodeMetadata } from './last-value.js';

/** The highest possible key. */
const lastKey: Uint8Array = new Uint8Array(1024).fill(0xff);

/** An exclusive range end above every key. */
export const aboveAllKeys: Uint8Array = new Uint8Array(1025).fill(0xff);

const isLast = (key: Uint8Array): boolean => key.length === lastKey.length && Buffer.compare(key, lastKey) === 0;

/** Only a longer key can sort after the last key. */
const reachesLast = (start: Uint8Array, end: Uint8Array): boolean =>
  end.length > lastKey.length && Buffer.compare(end, lastKey) > 0 && Buffer.compare(start, lastKey) <= 0;

const touchesLast = (op: BatchOp): boolean =>
  op.type === 'deleteRange' ? reachesLast(op.start, op.end) : isLast(op.key);

/** The caller's part of the value under the last key; the whole value if it has no metadata. */
function recordIn(value: Uint8Array): Uint8Array | undefined {
  const last = decodeLastValue(value);
  return last === undefined ? value : last.record;
}

/**
 * Stores metadata beside the records of an open storage without reserving a key: the metadata is prepended to the value
 * of the highest possible key. Operations that do not reach that key pass through unchanged.
 */
export class MetadataStorage {
  readonly #storage: Storage;
  /** The encoded metadata. */
  #head: Buffer = Buffer.alloc(0);
  /** Counts the batches that touched the last key. */
  #touches = 0;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  /** `undefined` if there is none, `'damaged'` if it is corrupt. */
  async readMetadata(): Promise<Buffer | 'damaged' | undefined> {
    const value = await this.#storage.get(lastKey);
    const last = value && decodeLastValue(value);
    if (last === undefined) return undefined;
    if (last.metadata === undefined) return 'damaged';
    this.#head = encodeMetadata(last.metadata);
    return last.metadata;
  }

  /** Durable, with every write before it, once the promise resolves. */
  async writeMetadata(metadata: Uint8Array): Promise<void> {
    this.#head = encodeMetadata(metadata);
    for (;;) {
      const touches = this.#touches;
      const value = await this.#storage.get(lastKey);
      if (value !== undefined && this.#head.equals(value.subarray(0, this.#head.length))) break;
      // A concurrent batch that touched the key has written the metadata too: check again.
      if (touches !== this.#touches) continue;
      await this.#storage.set(lastKey, encodeLastValue(this.#head, value && recordIn(value)));
      break;
    }
    await this.#storage.batch([], { sync: true });
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    const value = await this.#storage.get(key);
    return value !== undefined && isLast(key) ? recordIn(value) : value;
  }

  batch(ops: readonly BatchOp[], options: WriteOptions): Promise<void> {
    if (!ops.some(touchesLast)) return this.#storage.batch(ops, options);
    this.#touches++;
    const rewritten = ops.flatMap((op) => (touchesLast(op) ? this.#keepMetadata(op) : [op]));
    return this.#storage.batch(rewritten, options);
  }

  async getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions): Promise<KeyValue[]> {
    if (!reachesLast(start, end)) return this.#storage.getRange(start, end, options);
    // Read one more, because the last key may hold only metadata.
    const { limit = Number.MAX_SAFE_INTEGER - 1 } = options;
    const pairs = await this.#storage.getRange(start, end, { ...options, limit: limit + 1 });
    const records = pairs.flatMap(({ key, value }) => {
      const record = isLast(key) ? recordIn(value) : value;
      return record === undefined ? [] : [{ key, value: record }];
    });
    return records.slice(0, limit);
  }

  /** Rewrites an operation so that it preserves the metadata. */
  #keepMetadata(op: BatchOp): BatchOp[] {
    const metadata = { type: 'set', key: lastKey, value: this.#head } as const;
    if (op.type === 'set') return [{ ...metadata, value: encodeLastValue(this.#head, op.value) }];
    return op.type === 'delete' ? [metadata] : [{ ...op, end: lastKey }, metadata];
  }
}
