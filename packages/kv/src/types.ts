import type { JsonValue } from './json.js';

/**
 * The condition of a conditional command: the key has this version (0 means absent), or this value, compared as JSON.
 */
export type KvExpectation<V = JsonValue> = { readonly version: number } | { readonly value: V };

/** A command that changes the map. */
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
}

/** A page of the keys that begin with a prefix, in order. */
export interface KvRange {
  readonly type: 'range';
  /** Default: every key. */
  readonly prefix?: string;
  /** Only keys after this one. Pass the previous page's `next`. */
  readonly after?: string;
  /** Maximum number of entries, 1 to 10 000. Default 100. */
  readonly limit?: number;
}

export interface KvCount {
  readonly type: 'count';
  /** Default: every key. */
  readonly prefix?: string;
}

/** One page. It ends early, after at least one entry, where its values exceed 4 MiB. */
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
