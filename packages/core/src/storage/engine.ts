import type { BatchOp, RangeOptions } from '../contracts/storage.js';
import type { BatchSize } from './arguments.js';
import type { MaybePromise } from './maybe-promise.js';

/** A record as it is stored: `sum` is the `checksum` that was written with it. */
export interface StoredRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly sum: number;
}

/** The keys with `start <= key < end`. */
export interface KeyRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

/**
 * What is particular to a library. It is called for one operation at a time, in the order of the calls, with arguments that
 * were checked. What it throws is explained by `StoreErrors`.
 */
export interface StorageEngine {
  get(key: Uint8Array): MaybePromise<StoredRecord | undefined>;
  getRange(range: KeyRange, options: RangeOptions): MaybePromise<StoredRecord[]>;
  /**
   * Applies the steps in order, all or none. With `flush` they, and all before them, are durable when it returns; there may
   * be no step then. Throws a `RaftError` with code `RAFT_STORAGE_UNAVAILABLE` only when nothing was written and more can
   * be; after anything else no write follows.
   */
  write(ops: readonly BatchOp[], flush: boolean, size: BatchSize): MaybePromise<void>;
  close(): MaybePromise<void>;
  /** One sentence for each problem of the structure below the records. */
  check?(): MaybePromise<readonly string[]>;
  /** Gives free space back. Throws like `write`. */
  compact?(): MaybePromise<void>;
}
