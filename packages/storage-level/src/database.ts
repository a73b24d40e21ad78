/** Keys and values as raw buffers. */
export const raw = { keyEncoding: 'buffer', valueEncoding: 'buffer' } as const;

type Raw = typeof raw;

export interface LevelRange extends Raw {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
  readonly reverse?: boolean;
  readonly limit?: number;
}

export type LevelOp =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array };

interface All<T> {
  all(): Promise<T[]>;
}

/**
 * The subset of `abstract-level` that the storage needs. It is the same across major versions, so LevelDB (3), RocksDB
 * (1) and user-supplied databases all fit.
 */
export interface LevelDatabase {
  open(): Promise<void>;
  close(): Promise<void>;
  getMany<K, V>(keys: K[], options: Raw): Promise<(V | undefined)[]>;
  batch(ops: LevelOp[], options: Raw & { readonly sync: boolean }): Promise<void>;
  iterator<K, V>(options: LevelRange): All<[K, V]>;
  keys<K>(options: LevelRange): All<K>;
  /** Provided by LevelDB's binding but not by RocksDB's. */
  compactRange?<K>(start: K, end: K, options: Raw): Promise<void>;
}
