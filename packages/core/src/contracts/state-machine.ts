/** A committed command, as the state machine sees it. */
export interface AppliedEntry<C> {
  /** Position in the log; strictly increasing from call to call, with gaps where core keeps entries of its own. */
  readonly index: number;
  readonly term: number;
  readonly command: C;
  /** Milliseconds of cluster time: identical on every node and never backwards. The only clock `apply` may use. */
  readonly clusterTime: number;
}

/**
 * The replicated state. Core calls one method at a time, with two exceptions: queries may run beside each other and
 * beside `snapshot`, and the stream of `snapshot` is read while later applies go on.
 *
 * Everything `apply` does must follow from the entry and the state alone: no clock, no randomness, no I/O whose answer
 * may differ between nodes.
 */
export interface StateMachine<C = unknown, R = unknown, Q = unknown, A = unknown> {
  /**
   * Changes the state and gives the caller's result. Throw `CommandRejected` to refuse a command deterministically: it
   * counts as applied and the caller gets `RAFT_COMMAND_REJECTED`. Any other throw stops the node with
   * `RAFT_STATE_MACHINE_FAILED`: an entry is never skipped.
   */
  apply(entry: AppliedEntry<C>): R | Promise<R>;
  /**
   * Reads the state without changing it. While an asynchronous query runs, nothing is applied or restored, so keep it
   * short. One that outlives the deadline of its read by an election timeout is no longer waited for.
   */
  query(query: Q): A | Promise<A>;
  /**
   * Captures the state as it is at the call, before the first await, and streams it. Applies go on while the stream is
   * read, and must not show in it. A generator is begun at the call: what it does before its first `await` or `yield` is
   * the capture. Each part is copied before the next is requested, so the stream may reuse its buffer.
   */
  snapshot(): AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;
  /**
   * Replaces the whole state by a snapshot's bytes, chunked differently than they were written. Where the state is durable by
   * itself, it is so when this resolves.
   */
  restore(snapshot: AsyncIterable<Uint8Array>): void | Promise<void>;
  /**
   * A short summary of the whole state: equal for equal states, and very likely different for different ones, such as a
   * checksum that `apply` keeps up to date. Members compare it now and then, and one that differs from a majority stops.
   * Called between two applies; must be cheap. An application that computes it in another way is rolled out in two steps,
   * the first without a digest. Default: only the log and some results are compared.
   */
  digest?(): string | number;
  /**
   * For a state machine whose state is durable by itself: the index of the last entry whose effects survive a crash.
   * Entries up to it are not applied again after a restart. Default: nothing survives, the snapshot and log are replayed.
   */
  lastApplied?(): number | Promise<number>;
  /**
   * What `apply` gave for the entry at `index`, or throws the `CommandRejected` that it threw; undefined when that is not
   * known. Only for a state machine with `lastApplied`, and only for commands of client sessions: core writes their
   * results down after `apply`, and a crash in between leaves it to the state machine to tell them. Results kept with the
   * effects, in one transaction, for the last 10,000 entries are plenty. Default: a client that repeats such a command
   * is told that it was done, and that its result is lost.
   */
  resultAt?(index: number): { readonly value: R } | undefined | Promise<{ readonly value: R } | undefined>;
}

/**
 * Turns commands into bytes and back. Decoding must give on every node what was encoded on one. `encode` may reuse a buffer,
 * and `decode` may keep or change its bytes.
 */
export interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}
