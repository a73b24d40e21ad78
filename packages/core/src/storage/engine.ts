import type { BatchOp, RangeOptions } from '@raft/base';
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
 * The adapter for one library. It is called for one operation at a time, in order, with validated arguments.
 * `StoreErrors` translates what it throws.
 */
export interface StorageEngine {
  get(key: Uint8Array): MaybePromise<StoredRecord | undefined>;
  getRange(range: KeyRange, options: RangeOptions): MaybePromise<StoredRecord[]>;
  /**
   * Applies the operations in order, atomically. With `flush`, they and all earlier writes are durable when it returns;
   * `ops` may then be empty. Throws `RAFT_STORAGE_UNAVAILABLE` only if nothing was written and the store is still
   * writable. After any other error, no write follows.
   */
  write(ops: readonly BatchOp[], flush: boolean, size: BatchSize): MaybePromise<void>;
  close(): MaybePromise<void>;
  /** The library's own integrity check: one sentence per problem. */
  check?(): MaybePromise<readonly string[]>;
  /** Returns free space to the file system. Throws like `write`. */
  compact?(): MaybePromise<void>;
}
