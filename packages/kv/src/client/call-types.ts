/** The options and results of `KvClient`'s methods. */

import type { ApplyOptions, ReadOptions } from '@raft/base';
import type { JsonValue } from '../json.js';
import type { KvExpiry } from '../txn-types.js';
import type { KvExpectation, KvResult } from '../types.js';

/** The result of a write and its log index. Pass the index as `minIndex` to read the write on another node. */
export type KvWritten<V = JsonValue> = KvResult<V> & { readonly index: number };
/** The result of an unconditional write, which always succeeds. */
export type KvDone = Extract<KvWritten, { ok: true }>;

export interface KvSetOptions extends ApplyOptions, KvExpiry {}

export interface KvDeleteOptions<V = JsonValue> extends ApplyOptions {
  /** Delete only if this condition holds. Default: delete unconditionally. */
  readonly expect?: KvExpectation<V>;
}

export interface KvReadOptions extends ReadOptions {
  /**
   * Reads the state after this log index. Throws `RAFT_COMPACTED` if the history no longer has it. Default: the current
   * state.
   */
  readonly revision?: number;
}

export interface KvGrantOptions extends ApplyOptions {
  readonly ttlMs: number;
  /** Renews the lease in the background until it is revoked, which keeps the process alive. Default false. */
  readonly renew?: boolean;
}

export interface KvHistory {
  /**
   * The lowest `from` that is valid for a watch of any key. A key whose replaced values were not dropped can be watched
   * from an earlier revision.
   */
  readonly oldestRevision: number;
  /**
   * The number of changes in the history. A restricted user gets 0, because the number includes other users' changes.
   */
  readonly changes: number;
  /** The oldest revisions are compacted when there are more changes than this. Default 1,000,000. */
  readonly maxChanges: number;
  /** Replaced values are dropped when they take more bytes than this. Default 64 MiB. */
  readonly maxBytes: number;
  /** In a cluster that was restored or recovered: its first revision. Keys with a lower version were inherited. */
  readonly restoredRevision?: number;
}
