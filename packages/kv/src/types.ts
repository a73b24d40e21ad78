import type { JsonValue } from './json.js';

/**
 * The condition of a conditional command: the key has this version (0 means absent), or this value, compared as JSON.
 */
export type KvExpectation<V = JsonValue> = { readonly version: number } | { readonly value: V };

/** A command that changes one key. Use `KvClient` for the others. */
export type KvCommand =
  | { readonly type: 'set'; readonly key: string; readonly value: JsonValue }
  | { readonly type: 'cas'; readonly key: string; readonly expect: KvExpectation; readonly value: JsonValue }
  | { readonly type: 'delete'; readonly key: string; readonly expect?: KvExpectation };

/** A key with its value and version. */
export interface KvEntry<V = JsonValue> {
  readonly key: string;
  readonly value: V;
  /** The log index of the command that last wrote the key. It only grows, even across a deletion. */
  readonly version: number;
  /** The id of the key's lease, if it has one. The key is deleted when that lease ends. */
  readonly lease?: string;
}

/** A change of a key. `version` is its revision; all changes of one transaction have the same. */
export type KvEvent<V = JsonValue> =
  | { readonly type: 'put'; readonly key: string; readonly value: V; readonly version: number }
  | { readonly type: 'delete'; readonly key: string; readonly value?: undefined; readonly version: number };

/** The keys that satisfy all the given fields. */
export interface KvKeys {
  /** Default: every key. */
  readonly prefix?: string;
  /** The first key, inclusive. */
  readonly start?: string;
  /** Only keys before this one. */
  readonly end?: string;
}

/** The result of a command. */
export type KvResult<V = JsonValue> =
  /** Success. `version` is the key's new version, or 0 if deleted; `existed` tells whether the key existed before. */
  | { readonly ok: true; readonly version: number; readonly existed: boolean }
  /** The condition failed and nothing changed. `current` is the key's current entry. */
  | { readonly ok: false; readonly current: KvEntry<V> | null };

/** A read-only query. */
export type KvQuery = KvGet | KvRange | KvCount;

export interface KvGet {
  readonly type: 'get';
  readonly key: string;
  /** Reads the state after this log index. Default: the current state. */
  readonly revision?: number;
}

/** A page of keys, in order. */
export interface KvRange extends KvKeys {
  readonly type: 'range';
  /** Only keys that follow this one in the order of the page. Pass the previous page's `next`. */
  readonly after?: string;
  /** Maximum number of entries, 1 to 10 000. Default 100. */
  readonly limit?: number;
  /** Descending order. */
  readonly reverse?: boolean;
  readonly revision?: number;
}

export interface KvCount extends KvKeys {
  readonly type: 'count';
  readonly revision?: number;
}

/** One page. It ends early, after at least one entry, where its keys or its values exceed 2 Mi characters. */
export interface KvPage<V = JsonValue> {
  readonly entries: readonly KvEntry<V>[];
  /** The `after` value for the next page; null on the last page. */
  readonly next: string | null;
}

/** The result of a query of type `Q`. */
export type KvAnswerTo<Q extends KvQuery, V = JsonValue> = Q extends KvGet
  ? KvEntry<V> | null
  : Q extends KvRange
    ? KvPage<V>
    : number;

export type KvAnswer = KvAnswerTo<KvQuery>;
