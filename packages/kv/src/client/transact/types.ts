import type { CallOptions, RaftError } from '@raft/base';
import type { JsonValue, KvInput, KvStepInput } from '../../json.js';
import type { KvCondition, KvExpiry, KvOperation } from '../../txn-types.js';
import type { KvEntry, KvKeys, KvPage, KvRange } from '../../types.js';

/**
 * What the function of `transact` works with. Reads see one revision, and the writes that the function has made so far.
 * Writes take effect together, after the function has returned.
 */
export interface KvTransaction<V = JsonValue> {
  /** `T` narrows the type of this key's value. A key that the function has written has a provisional `version`. */
  get<T = V>(key: string): Promise<KvEntry<NoInfer<T>> | null>;
  /**
   * One page of keys. Without a `limit` it has at most 100, and the transaction throws if it leaves further keys unread.
   * A key that enters or leaves the part of the range that the page covers is a conflict.
   */
  range<T = V>(range?: Omit<KvRange, 'type' | 'revision'>): Promise<KvPage<NoInfer<T>>>;
  /** Iterates over all entries of a range, with the writes made before this call. `limit` is the size of a page. */
  scan<T = V>(range?: Omit<KvRange, 'type' | 'revision'>): AsyncGenerator<KvEntry<NoInfer<T>>, void>;
  /** Counts the keys with a prefix, or in a range. A change of their number is a conflict. */
  count(keys?: string | KvKeys): Promise<number>;
  /** Without `lease` or `ttlMs`, the key no longer expires. */
  set<T = V>(key: string, value: KvInput<V, T>, expiry?: KvExpiry): void;
  delete(key: string): void;
  /** Adds `by` (default 1) without reading the key, so it conflicts with nothing. The expiry applies if the key is absent. */
  increment(key: string, by?: number, expiry?: KvExpiry): void;
  /** Adds a step of `txn` that writes, such as a queue's `pushStep`. */
  add(step: Exclude<KvOperation<KvStepInput<V>>, { readonly type: 'get' | 'range' | 'count' | 'timeToLive' }>): void;
  /**
   * Makes `transact` reject with `RAFT_CONDITION_FAILED` unless this holds, such as a lock's `guard`. It concerns the state
   * before the function's own writes.
   */
  require(condition: KvCondition<KvStepInput<V>>): void;
}

export interface KvTransactOptions extends CallOptions {
  /** The limit for all runs of the function together. Default 30 000. */
  readonly timeoutMs?: number;
}

/** @internal What one run of the function wants to commit. */
export interface Plan {
  readonly conditions: readonly KvCondition<unknown>[];
  readonly steps: readonly KvOperation<unknown>[];
}

/** @internal How a plan is committed. */
export interface Committer<R> {
  /** Whether even a plan without steps is committed. */
  readonly isAlwaysNeeded: boolean;
  /** The maximum number of conditions, and of steps, that the committer adds to the plan. */
  readonly reserved: number;
  /** The time on the client's clock after which no commit may start, and the error to throw after that time. */
  readonly deadline?: { readonly at: number; error(): RaftError } | undefined;
  /** Resolves to the revision of the commit, or to null after a conflict. */
  commit(plan: Plan, result: R, options: CallOptions): Promise<number | null>;
}
