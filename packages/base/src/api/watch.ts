import type { Gate } from '../contracts/gate.js';

export interface WatchOptions {
  /** The log index to start at, inclusive. Default: the next entry that this node applies after the call. */
  readonly from?: number;
  /** Aborting it makes the iteration throw its reason. */
  readonly signal?: AbortSignal;
  /**
   * After this many milliseconds without events, yields a batch with none, to report the index. With 1, the first batch
   * comes at once. Default: never.
   */
  readonly progressIntervalMs?: number;
  /** For a server: delays each batch until there is room for it. */
  readonly gate?: Gate;
}

export interface WatchBatch<E> {
  readonly events: readonly E[];
  /** Every event up to this log index has been delivered. To resume on any node, pass `from: index + 1`. */
  readonly index: number;
}
