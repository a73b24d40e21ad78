import type { EntryContext } from './entry-context.js';
import type { MachineHooks } from './machine-hooks.js';

export type { EntryContext } from './entry-context.js';
export type { Attachment } from './machine-hooks.js';

/** A committed command, as the state machine sees it. */
export interface AppliedEntry<C> extends EntryContext {
  readonly command: C;
}

/** The context that `snapshot` and `restore` get. */
export interface SnapshotContext {
  /** The cluster's application version at the snapshot. Every member can read that version's format. */
  readonly version: number;
  /**
   * The index of the last entry in the snapshot. A node sets it for `restore`, and for the `snapshot` of a persistent
   * state machine. That should store it as its `lastApplied`: `apply` does not see every entry, and a state that seems
   * older than the snapshot is restored at the next start.
   */
  readonly index?: number;
  /**
   * Set for every `restore` in a cluster that was made from a backup or by a recovery: the index of its first state.
   * All lower indexes belong to the lost cluster. A state machine with counters of its own can raise them to this
   * number, which exceeds any counter that grew by less than two million per second.
   */
  readonly restoredIndex?: number;
}

/** The context that `StateMachine.openWatch` gets. */
export interface WatchContext {
  /** The log index of the first entry whose events are wanted. It may be in the past or in the future. */
  readonly from: number;
  /** Call it while applying an entry or restoring a snapshot, when `take` may have something new. It never blocks. */
  notify(): void;
}

/** A state machine's side of one watch. Core calls it between applies, and only while the reader is waiting. */
export interface Watcher<E = unknown> {
  /**
   * Returns the events since the last call, in log order, and never only a part of one entry's. `through` means that the
   * events end at this index and that more may follow at once; without it they reach the applied index. A throw ends the
   * watch, not the node.
   */
  take(): { readonly events: readonly E[]; readonly through?: number };
  close(): void;
}

/**
 * The replicated state. Core calls one method at a time, with two exceptions: queries may run concurrently with each
 * other, `snapshot` and `persistThrough`, and with `concurrentSnapshot` a snapshot is read while later entries are applied.
 *
 * `apply` must be deterministic, depending only on the entry and the state: no clock, no randomness, and no I/O whose
 * result may differ between nodes. Give every node a new instance, also for a restart.
 *
 * docs/reference/state-machines.md#a-class has a complete class to copy, its rules and its test.
 */
export interface StateMachine<C = unknown, R = unknown, Q = unknown, A = unknown> {
  /**
   * Changes the state and returns the caller's result. Throw `CommandRejected` to reject a command deterministically:
   * it counts as applied and the caller gets `RAFT_COMMAND_REJECTED`. Any other throw stops the node with
   * `RAFT_STATE_MACHINE_FAILED`: an entry is never skipped. The result must not change afterwards: return a copy of a
   * record that later commands change.
   */
  apply(entry: AppliedEntry<C>): R | Promise<R>;
  /**
   * Reads the state without changing it. An asynchronous query blocks `apply` and `restore`, so keep it short. Core
   * stops waiting for it one election timeout after the deadline of its read.
   */
  query(query: Q): A | Promise<A>;
  /**
   * Replaces `query` for reads that can be long. Return undefined to let `query` handle a read. Core calls `next` once
   * per event-loop iteration until the answer is returned, and applies entries in between, so the first call must
   * capture an immutable view of the state. Core may drop the iterator, and ask again.
   */
  queryInSlices?(query: Q): Iterator<void, A> | undefined;
  /**
   * Streams the whole state. No entry is applied until the stream has ended, unless the state machine has
   * `concurrentSnapshot` or `lastApplied`. Each chunk is copied before the next is requested, so the stream may reuse
   * its buffer. A node also takes a snapshot when it stops gracefully, so that changed code replays nothing.
   */
  snapshot(context?: SnapshotContext): AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;
  /**
   * True says that `snapshot` captures the state at the call, so that entries can be applied while its stream is read.
   * They must not appear in it. A generator is started at the call, so it can capture the state before its first `await`
   * or `yield`. If capturing needs an `await`, use an `async` method that returns the stream: no entry is applied until
   * it resolves. Default false, but a state machine with `lastApplied` must always capture its state like this.
   */
  readonly concurrentSnapshot?: boolean;
  /**
   * Replaces the entire state from a snapshot. Chunk boundaries may differ from those written. Resolve only when the
   * whole state is in place, because the next entry is applied at once. A persistent state machine must have made the
   * new state durable by then. Core first closes the open stream of its `snapshot`, and waits up to 30 s for that.
   */
  restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): void | Promise<void>;
  /**
   * A hash of the entire state, such as a checksum that `apply` maintains: equal for equal states, and very likely
   * different otherwise. Members compare it periodically, and one that differs from a majority stops. The node calls it
   * after almost every batch of commands, so keep a running hash, and do not read the whole state. It must be
   * synchronous (a promise stops the node). To change how it is computed, first roll out a version without a digest.
   * Default: only the log and some results are compared.
   *
   * After a crash, a node refuses to start if the replay gives another digest or, without one, other results:
   * see docs/guides/changing-a-state-machine.md#restarting-with-changed-code.
   */
  digest?(): string | number;
  /**
   * For a persistent (on-disk) state machine: the index of the last entry whose effects survive a crash. Entries up to
   * it are not applied again after a restart. Default: the snapshot and the log are replayed.
   */
  lastApplied?(): number | Promise<number>;
  /**
   * Makes the state durable with `index` as its `lastApplied`, and returns its approximate size. It needs `lastApplied`,
   * and a throw stops the node. Periodic snapshots are then checkpoints, which hold no state, and `snapshot` is called
   * only for another member or a backup. So the state machine has this member's only copy: see docs/guides/database.md.
   */
  persistThrough?(index: number): { readonly bytes: number } | Promise<{ readonly bytes: number }>;
  /**
   * Returns the result of `apply` for the entry at `index`, or throws the `CommandRejected` that it threw; undefined if
   * unknown. Used only with `lastApplied`, and only for commands of client sessions: core persists their results after
   * `apply`, so after a crash in between only the state machine has them. It is enough to store the results of the last
   * 10,000 entries, in the same transaction as their effects. Default: a client that retries such a command learns that
   * it was applied and that its result is lost.
   */
  resultAt?(index: number): { readonly value: R } | undefined | Promise<{ readonly value: R } | undefined>;
  /**
   * Checks a command before it is proposed, on the node that takes it, after a round trip through the codec. If it throws or
   * returns false, the caller gets `RAFT_INVALID_COMMAND` and nothing enters the log. It must be synchronous, and should not
   * read the state, which may be stale.
   */
  validate?(command: C): unknown;
  /**
   * The application version of this code: an integer from 1, read once. Default 1. The cluster's version starts at 1, and
   * rises through the log to the lowest of its members'. The code must behave as each earlier version did for as long as
   * entries and snapshots have that version.
   */
  readonly version?: number;
  /**
   * The `type` of every command that this code can apply, read once. A command with another `type`, or none, is invalid. A
   * command whose type some member lacks is rejected with `RAFT_UNSUPPORTED_VERSION` before it enters the log. Default:
   * not compared.
   */
  readonly commandTypes?: readonly string[];
  /**
   * The lowest application version that has this command; default 1. A command above the cluster's version is rejected
   * with `RAFT_UNSUPPORTED_VERSION`, and never reaches `apply`. Must depend only on the command.
   */
  versionOf?(command: C): number;
  /**
   * Applies the entry that raises the cluster's version from `previousVersion` to `version`, perhaps by several steps: the
   * place to migrate the state. Deterministic, like `apply`. Any throw stops the node.
   */
  onVersionChange?(entry: EntryContext & { readonly previousVersion: number }): void | Promise<void>;
  /**
   * Throws what `onVersionChange` would throw on the current state, and changes nothing: for example, it migrates in a
   * transaction and rolls that back. The leader calls it before it appends the entry, and applies no entry and starts no
   * query until it has ended. After a throw, the cluster serves at the old version, and the leader logs the error and
   * tries again after a later command. Default: a migration is not tried.
   */
  tryVersionChange?(entry: EntryContext & { readonly previousVersion: number }): void | Promise<void>;
  /**
   * The cluster time at which `onWake` is to be called; undefined for never. Must depend only on the state, and be cheap: it
   * is called after every batch of entries.
   */
  nextWakeTime?(): number | undefined;
  /**
   * Applies an entry that the leader appends once `nextWakeTime` has come. It does what is due by `entry.clusterTime`, and so
   * moves `nextWakeTime`. Deterministic, like `apply`. Any throw stops the node.
   */
  onWake?(entry: EntryContext): void | Promise<void>;
  /**
   * Serves `RaftNode.watch`. It must not change the replicated state, and must bound what it holds for a reader that does
   * not call `take`. A throw ends the watch, not the node.
   */
  openWatch?(query: unknown, context: WatchContext): Watcher;
  /** The size of the state, and the size above which it refuses to grow, for status, health and metrics. Must be cheap. */
  quotaUsage?(): { readonly bytes: number; readonly quotaBytes: number };
  /**
   * Internal extensions that `@raft/kv` uses. A state machine that wraps `KvStateMachine` should expose the wrapped
   * machine's `raftHooks` as its own.
   */
  readonly raftHooks?: MachineHooks<C>;
}

/**
 * Serializes commands. Every node must decode the value that was encoded. `encode` may reuse a buffer, and `decode` may
 * keep or modify its input.
 */
export interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
  /** True for a general-purpose format, which then also encodes results unless `resultCodec` is set. Default false. */
  readonly encodesAnyValue?: boolean;
  /**
   * The codec between remote clients and a node, if this one suits only the log, as when `encode` validates or transforms a
   * command. The node still passes each command that it receives to `encode`. Default: this codec.
   */
  readonly remote?: Codec<unknown>;
  /**
   * Like `decode`, for a command that a caller has encoded and that is not in the log yet. It may reject more.
   * It applies only while `decode` is still the function `inPlaceOf`, because a user's codec may wrap this one.
   */
  readonly requests?: { readonly inPlaceOf: unknown; decode(bytes: Uint8Array): T };
}
