/** One key with its value. Both are opaque bytes; keys are ordered as unsigned bytes, a prefix before its extensions. */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** One operation of a batch. `deleteRange` removes every key with `start <= key < end`. */
export type BatchOp =
  | { readonly type: 'set'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'delete'; readonly key: Uint8Array }
  | { readonly type: 'deleteRange'; readonly start: Uint8Array; readonly end: Uint8Array };

export interface WriteOptions {
  /**
   * `true`: the write survives a power cut once the promise resolves. `false`: it may be lost, but only together with
   * everything written after it, and never in part. Default `false`. A later synced write makes earlier ones durable.
   */
  readonly sync?: boolean;
}

export interface RangeOptions {
  /** At most this many pairs; must be a positive integer. Default: no limit. */
  readonly limit?: number;
  /** Largest key first. Default `false`. */
  readonly reverse?: boolean;
}

export interface DiskSpace {
  /** Bytes available to this process. */
  readonly freeBytes: number;
  readonly totalBytes: number;
}

/**
 * An ordered key-value store of bytes with atomic batches. Core builds all of a node's persistence on this contract, so
 * an implementation is small.
 *
 * - Keys have 1 to 1,024 bytes; range bounds may be empty. Invalid arguments, and calls on a store that is not open, are
 *   rejected with `RAFT_STORAGE_UNAVAILABLE` and `retryable: false`, without any change.
 * - Operations take effect in the order they were issued, even if the caller does not await each.
 * - A batch is atomic at any size, also across a crash. It can have 10,000 operations, and a value can have 16 MiB.
 * - A write that a power cut has torn is not corruption: the store opens without it, and keeps the writes that follow.
 * - A read gives exactly what was written, or rejects. A failure never passes for a missing record or a shorter range.
 * - The caller may reuse the arrays it passed in once the promise settles. Returned arrays belong to the caller, and
 *   later calls never change them.
 * - A write that fails with `RAFT_STORAGE_UNAVAILABLE` wrote nothing. Any other failure leaves the on-disk state unknown:
 *   the store then rejects every write with `RAFT_STORAGE_FAILED` until it is reopened.
 * - Opening a store that is already open, in any process, fails with `RAFT_STORAGE_UNAVAILABLE`. The lock must be one
 *   that the kernel releases when its holder dies. A store that was rejected leaves the lock alone, also in `close`.
 * - A closed store can be opened again, and then sees what others have written meanwhile.
 *
 * `@raft/testing/storage` checks these rules.
 */
export interface Storage {
  /** Kind and location, such as `SQLite storage /data/node-1.db`. Used as the prefix of errors about its records. */
  readonly name?: string;
  /** Whether it encrypts its records. Commands then write no plain backup of the node by default. */
  readonly isEncrypted?: boolean;
  /**
   * Opens or creates the store. Rejects with a `RaftError` that says what to do; nothing stays open then.
   *
   * `RAFT_STORAGE_CORRUPT` with `details.lostWrites === true`: synced writes may be missing, but `openDamaged` can open an
   * earlier consistent state. Without that detail, nothing consistent is left.
   */
  open(): Promise<void>;
  /**
   * Opens a store that `open` rejects with `details.lostWrites`, with the writes that survive. `open` keeps rejecting, also
   * after a restart, until `acceptLoss` has resolved. Opens an intact store as `open` does.
   */
  openDamaged?(): Promise<void>;
  /**
   * Clears the store's record of lost writes, so that `open` succeeds again. Call it after `openDamaged`, once the
   * caller has dealt with the missing writes. The change is durable when the promise resolves.
   */
  acceptLoss?(): Promise<void>;
  /** Rejects new operations, waits for pending ones, then closes. Unsynced writes are kept. Idempotent. */
  close(): Promise<void>;
  /** The value at `key`, `undefined` when there is none. An empty value is a value. */
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  set(key: Uint8Array, value: Uint8Array, options?: WriteOptions): Promise<void>;
  /** Removes `key`; nothing happens when it is not there. */
  delete(key: Uint8Array, options?: WriteOptions): Promise<void>;
  /** Applies the operations in order, atomically. An empty batch with `sync` makes earlier writes durable. */
  batch(ops: readonly BatchOp[], options?: WriteOptions): Promise<void>;
  /**
   * The pairs with `start <= key < end`, ascending unless `reverse`; an empty or inverted range gives none. The result is
   * complete up to `limit`, however many pages a server needs for it: a node takes a short one for the end of its log.
   */
  getRange(start: Uint8Array, end: Uint8Array, options?: RangeOptions): Promise<KeyValue[]>;
  /** Space on the store's disk, for the node's health. `diskSpaceAt(path)` implements it for a directory. */
  diskSpace?(): Promise<DiskSpace>;
  /** The bytes that the store's files take, including freed space that it will reuse. It shows whether a snapshot fits. */
  allocatedBytes?(): Promise<number>;
  /** Returns freed space to the file system, blocking other operations. Freed space is reused even without this. */
  compact?(): Promise<void>;
}
