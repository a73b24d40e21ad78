/** One key with its value. Both are opaque bytes; keys are ordered as unsigned bytes, a prefix before its extensions. */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** One step of a batch. `deleteRange` removes every key with `start <= key < end`. */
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
  /** What this process may still write. */
  readonly freeBytes: number;
  readonly totalBytes: number;
}

/**
 * An ordered byte-key, byte-value store with atomic batches: everything that a node must remember is kept over this
 * contract by core, so that an implementation is small.
 *
 * - Keys have 1 to 1,024 bytes; the ends of a range may be empty. What breaks this, or is no `Uint8Array`, is refused with
 *   `RAFT_STORAGE_UNAVAILABLE` and `retryable: false` before anything is touched; so is a store that is not open.
 * - Operations issued one after another take effect in that order, also when the caller does not await each.
 * - A batch is atomic: after a crash all of it is there or nothing of it.
 * - The arrays handed in belong to the caller again once the promise settles; the arrays handed out belong to the
 *   caller, and later writes never change them.
 * - A write that rejects with anything but `RAFT_STORAGE_UNAVAILABLE` (nothing was written, the store is intact) leaves
 *   the disk's state unknown: the store refuses every later write with `RAFT_STORAGE_FAILED` until it is reopened.
 * - A store that is open refuses to be opened a second time, by this process or another, with
 *   `RAFT_STORAGE_UNAVAILABLE`, by a lock that the kernel releases when its holder dies.
 */
export interface Storage {
  /** What it is and where, such as `SQLite storage /data/node-1.db`: errors about its records begin with it. */
  readonly name?: string;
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
  /** Call on the open store once the loss is dealt with: `open` succeeds again. Durable when it resolves. */
  acceptLoss?(): Promise<void>;
  /** Waits for what was issued before, then closes. Idempotent. */
  close(): Promise<void>;
  /** The value at `key`, `undefined` when there is none. An empty value is a value. */
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  set(key: Uint8Array, value: Uint8Array, options?: WriteOptions): Promise<void>;
  /** Removes `key`; nothing happens when it is not there. */
  delete(key: Uint8Array, options?: WriteOptions): Promise<void>;
  /** Applies the steps in order, atomically. An empty batch with `sync` makes earlier writes durable. */
  batch(ops: readonly BatchOp[], options?: WriteOptions): Promise<void>;
  /** The pairs with `start <= key < end`, ascending unless `reverse`; an empty or inverted range gives none. */
  getRange(start: Uint8Array, end: Uint8Array, options?: RangeOptions): Promise<KeyValue[]>;
  /** How much room there is where the store lies, for the node's health; `diskSpaceAt(path)` knows it of a folder. */
  diskSpace?(): Promise<DiskSpace>;
  /** Gives back to the file system what was removed; other operations wait. Space is reused anyway. */
  compact?(): Promise<void>;
}
