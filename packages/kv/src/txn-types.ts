import type { JsonValue } from './json.js';
import type { KvPushStep } from './recipes/queue/types.js';
import type { KvCount, KvEntry, KvGet, KvKeys, KvPage, KvRange } from './types.js';

/** A comparison operator, with the stored value on its left. */
export type KvComparison = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** A condition of a transaction. `op` defaults to `=`. */
export type KvCondition<V = JsonValue> =
  /** An absent key has version 0. */
  | { readonly key: string; readonly version: number; readonly op?: KvComparison }
  /**
   * Compares the key's value. `<`, `<=`, `>` and `>=` need two numbers or two strings. For an absent key, only `!=`
   * holds.
   */
  | { readonly key: string; readonly value: V; readonly op?: KvComparison }
  | { readonly key: string; readonly exists: boolean }
  /**
   * Compares the number of keys with the prefix. From application version 5 of the map, `start` and `end` can limit
   * which keys are counted.
   */
  | ({ readonly prefix: string; readonly count: number; readonly op?: KvComparison } & Omit<KvKeys, 'prefix'>);

/** When a written key ends; give at most one of the two. Default: never. */
export interface KvExpiry {
  /** The id of a lease. The key is deleted when that lease expires or is revoked. */
  readonly lease?: string;
  /** The key is deleted this many milliseconds after the write. */
  readonly ttlMs?: number;
}

/** A step of a transaction. It sees the writes of the steps before it. */
export type KvOperation<V = JsonValue> =
  | ({ readonly type: 'set'; readonly key: string; readonly value: V } & KvExpiry)
  /** Sets a new key: `prefix` and a sequence number of 16 digits, which is above all earlier ones. */
  | ({ readonly type: 'append'; readonly prefix: string; readonly value: V } & KvExpiry)
  /** Adds `by` (default 1) to an integer; an absent key counts as 0. The expiry applies only if the key is absent. */
  | ({ readonly type: 'increment'; readonly key: string; readonly by?: number } & KvExpiry)
  | { readonly type: 'delete'; readonly key: string }
  | ({ readonly type: 'deleteRange' } & KvKeys)
  | KvPushStep<V>
  | Omit<KvGet, 'revision'>
  | Omit<KvRange, 'revision'>
  | Omit<KvCount, 'revision'>
  | { readonly type: 'timeToLive'; readonly lease: string }
  /** Reads the remaining time of the lease of the first key with the prefix. */
  | { readonly type: 'timeToLive'; readonly prefix: string };

export interface KvLeaseStatus {
  readonly id: string;
  readonly ttlMs: number;
  readonly remainingMs: number;
  /** The number of keys attached to the lease. */
  readonly keys: number;
}

interface Results<V> {
  readonly set: { readonly version: number; readonly existed: boolean };
  readonly append: { readonly key: string; readonly version: number; readonly sequence: number };
  readonly increment: { readonly value: number; readonly version: number };
  readonly delete: { readonly existed: boolean };
  readonly deleteRange: { readonly deleted: number };
  /** For a `duplicate`, nothing was added, and `id` is that of the job with the same `dedupeKey`. */
  readonly push: { readonly id: string; readonly duplicate: boolean };
  readonly get: KvEntry<V> | null;
  readonly range: KvPage<V>;
  readonly count: number;
  readonly timeToLive: KvLeaseStatus | null;
}

type ResultsOf<Operations extends readonly KvOperation<unknown>[], V> = {
  readonly [I in keyof Operations]: Results<V>[Operations[I]['type']];
};

/** Runs `then` if all conditions hold, and `else` otherwise, atomically. */
export interface KvTxn<
  V = JsonValue,
  Then extends readonly KvOperation<V>[] = readonly KvOperation<V>[],
  Else extends readonly KvOperation<V>[] = readonly KvOperation<V>[],
> {
  readonly if?: readonly KvCondition<V>[];
  readonly then?: Then;
  readonly else?: Else;
}

/**
 * `ok` tells whether the conditions held. `results` has one result per step of the branch that ran. `index` is the
 * revision.
 */
export type KvTxnResult<
  V = JsonValue,
  Then extends readonly KvOperation<unknown>[] = readonly KvOperation<V>[],
  Else extends readonly KvOperation<unknown>[] = readonly KvOperation<V>[],
> =
  | { readonly ok: true; readonly results: ResultsOf<Then, V>; readonly index: number }
  | { readonly ok: false; readonly results: ResultsOf<Else, V>; readonly index: number };
