import type {
  ApplyOptions,
  ApplyResult,
  BackupOptions,
  CallOptions,
  Codec,
  ReadOptions,
  ReadResult,
  SnapshotResult,
  StopOptions,
  Storage,
  WatchBatch,
  WatchOptions,
} from '@raft/base';
import { RaftError } from '@raft/base';
import { checkNodeVersion, invalidArgument } from '@raft/base/helpers';
import {
  applyOneByOne,
  type CommandBatch,
  type Holdings,
  having,
  plainCopy,
  sharesMemory,
  shown,
  shownNumber,
  withCallOptions,
} from '@raft/base/internal';
import type { Replica } from '../consensus/replica.js';
import { encodeBackup } from '../offline/backup-format.js';
import { type BootstrapOptions, bootstrap } from '../offline/bootstrap.js';
import {
  inspect,
  type ReadStoredLogOptions,
  readStoredLog,
  type StoredEntry,
  type StoredNode,
} from '../offline/inspect.js';
import { hasState } from '../offline/open.js';
import { type RecoverOptions, type RecoveryReport, recoverCluster } from '../offline/recover.js';
import { type BackupInfo, type RestoreOptions, type RestoreResult, restore, verifyBackup } from '../offline/restore.js';
import type { NodeCode } from './config/node-code.js';
import type { RaftNodeOptions, ResolvedOptions } from './config/options.js';
import type { LeadershipTask } from './leadership/tasks.js';
import type { Lifecycle } from './lifecycle.js';
import { timeoutOf } from './loop/pending-calls.js';
import { type Change, type ChangesOptions, followChanges } from './monitoring/changes.js';
import { ManagingNode } from './node-membership.js';
import { makeParts, type NodeParts } from './node-parts.js';
import { IndexCall } from './reads/read-index.js';
import { checkIndex, isConsistency, readSettingsOf } from './reads/read-options.js';
import { Consistencies, indexIsLate, lateRead, type Queryable, ReadCall } from './reads/reader.js';
import { watchState } from './reads/watch.js';
import type { Runtime } from './runtime/runtime.js';
import type { HistoryReader } from './snapshots/history-source.js';
import { SnapshotCall } from './snapshots/snapshotter.js';
import { observedRead } from './telemetry/read-metrics.js';
import { traceField } from './telemetry/trace-field.js';
import { ApplyCall, checkedFence } from './writes/apply-call.js';
import { ClientSession, type SessionOptions } from './writes/client-session.js';
import { encodeCommand, prepared } from './writes/commands.js';
import { SessionCalls } from './writes/session-proposer.js';
import { timedCheck } from './writes/timed-check.js';

/**
 * One member of a cluster: give it a state machine, a storage and a transport, and the same commands are applied in the
 * same order on every member.
 *
 * @typeParam C - A command, which `apply` takes and the log stores.
 * @typeParam R - The result of a command: what the state machine's `apply` returns.
 * @typeParam Q - A query, which `read` takes. It is not logged.
 * @typeParam A - The answer to a query: what the state machine's `query` returns.
 *
 * @example
 * ```ts
 * import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
 *
 * const node = new RaftNode({
 *   nodeId: 'a',
 *   peers: [{ id: 'a', address: 'memory', port: 1 }],
 *   stateMachine, // yours; the type parameters are inferred from it
 *   storage: memoryStorage(),
 *   transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
 * });
 * await node.start();
 * await node.apply({ type: 'add', item: 'lamp', count: 3 });
 * await node.stop();
 * ```
 */
export class RaftNode<C = unknown, R = unknown, Q = unknown, A = unknown> extends ManagingNode {
  private readonly options: ResolvedOptions<C, R, Q, A>;
  private readonly lifecycle: Lifecycle<C, R, Q, A>;
  private readonly sessionCalls: SessionCalls<C, R>;
  private consistencies: Consistencies | null = null;
  private readonly knowsLeader = (): boolean => this.leader !== null;

  /**
   * Bootstraps a single-node cluster in an empty storage; add the other members later. Not needed if `peers` lists the
   * initial members. Rejects with `RAFT_ALREADY_BOOTSTRAPPED` if the storage holds a member's data.
   */
  static bootstrap(options: BootstrapOptions): Promise<void> {
    return bootstrap(options);
  }

  /** Whether a closed storage holds the data of a member. Leaves it closed. */
  static hasState(storage: Storage): Promise<boolean> {
    return hasState(storage);
  }

  /**
   * Restores a backup into an empty, closed storage, and leaves it closed. Nodes that were restored from one backup and
   * find each other by `peers`, `join` or a registry form one new cluster; or restore one node with `alone`, and add the
   * others. Members of the old cluster
   * are rejected. Rejects with `RAFT_ALREADY_BOOTSTRAPPED` if the storage holds a member's data, and with
   * `RAFT_STORAGE_CORRUPT` if the backup is incomplete or corrupt; nothing is changed then.
   */
  static restore(
    backup: AsyncIterable<Uint8Array>,
    storage: Storage,
    options?: RestoreOptions,
  ): Promise<RestoreResult> {
    return restore(backup, storage, options);
  }

  /** Verifies an entire backup, and describes it. Rejects with `RAFT_STORAGE_CORRUPT` unless it is intact. */
  static verifyBackup(backup: AsyncIterable<Uint8Array>): Promise<BackupInfo> {
    return verifyBackup(backup);
  }

  /**
   * Disaster recovery after a majority is permanently lost: turns a surviving member's storage into a single-node
   * cluster, and reports what may be lost. Every other node is then rejected with `RAFT_CLUSTER_MISMATCH` until its
   * storage is emptied and it is added. Never use it while a majority can still be brought back: see
   * docs/internals/identity.md.
   */
  static recoverCluster(options: RecoverOptions): Promise<RecoveryReport> {
    return recoverCluster(options);
  }

  /** Reports the contents of a closed storage, including corrupt records. Changes nothing, and leaves it closed. */
  static inspect(storage: Storage): Promise<StoredNode> {
    return inspect(storage);
  }

  /**
   * Yields the log entries of a stopped node. The storage is open while they are read, and is not changed. The last
   * entries may never have been committed. Throws `RAFT_STORAGE_CORRUPT` at a corrupt entry.
   */
  static readStoredLog(storage: Storage, options?: ReadStoredLogOptions): AsyncGenerator<StoredEntry> {
    return readStoredLog(storage, options);
  }

  /** Only validates the options. Throws `RAFT_INVALID_CONFIG`, listing all problems. */
  constructor(options: RaftNodeOptions<C, R, Q, A>) {
    checkNodeVersion();
    const parts = makeParts(options);
    // Status reporting does not depend on the types of commands and results.
    super(parts as unknown as NodeParts);
    this.options = parts.options;
    this.lifecycle = parts.lifecycle;
    this.sessionCalls = new SessionCalls({
      options: this.options,
      running: () => this.lifecycle.running(),
      knowsLeader: this.knowsLeader,
      hasOwner: (id) => this.state === 'running' && this.lifecycle.running().sessions.hasOwner(id),
    });
  }

  /** The leases and jobs that this process holds through the node, for which a graceful stop waits. */
  get holdings(): Holdings {
    return this.lifecycle.holdings;
  }

  /** @internal */
  get machineCode(): NodeCode {
    return this.options.code;
  }

  /** @internal Turns `leaveOnStop` off, because another process will run this member. */
  stayMember(): void {
    this.lifecycle.staysMember = true;
  }

  /** @internal Runs snapshots and backups at full speed from now on, because a stop will follow. */
  hurry(): void {
    this.lifecycle.runtime?.store.slicer?.hurry();
  }

  /**
   * Compares this node's state with the other voters' after it has caught up. Rejects if the node has stopped, as it
   * does when a majority has a different state.
   * @internal
   */
  async confirmState(): Promise<void> {
    const left = this.deadlineOf(undefined, 2 * this.options.electionTimeoutMaxMs);
    await this.lifecycle.running().catchUpCheck.run(async () => {
      const index = await this.callLeader('barrier', { keepsDigests: true }, { repeatable: true }, left());
      return this.waitFor(index, left()).then(() => index);
    });
    this.lifecycle.running();
  }

  /** The codec of commands. */
  get codec(): Codec<unknown> {
    return this.options.codec as Codec<unknown>;
  }

  /**
   * Opens the storage, restores the state machine and listens. Resolves when the node is running. It participates once
   * a majority has admitted it, and fails if they reject its data. A failed start closes what it opened and rejects
   * with the reason; the node is then `failed`. The reason is `RAFT_STOPPED` if `stop` overtakes the start.
   */
  start(): Promise<void> {
    return this.lifecycle.start();
  }

  /**
   * Settles all pending requests and closes. A graceful stop, the default, first waits up to `timeoutMs` for them
   * and for the leader tasks. Idempotent; a node that was never started just becomes `stopped`. If the transport
   * or the storage fails to stop, everything else is released, and the call rejects with that error.
   *
   * - Discovery: its errors are ignored. If `unregister` and `stop` take more than about 4 s in all, the node logs a
   *   warning, and its registration is left to expire.
   * - Transport: its error is thrown once the storage is closed. If the transport hangs, the storage is closed after
   *   2 s, and the call rejects with `RAFT_TIMEOUT` after 30 s.
   * - Storage: after its error, the node is `stopped`. If it hangs, the call rejects with `RAFT_TIMEOUT` after 30 s.
   */
  stop(options?: StopOptions): Promise<void> {
    return this.lifecycle.stop(options);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /**
   * Replicates a command; resolves once it is committed and applied on this node. On a follower it is forwarded to the
   * leader; without a leader it waits for one until the deadline.
   *
   * An error with `indeterminate` means that the command may have been, or may still be applied; with any other error it
   * was not and will not be.
   *
   * @example
   * ```ts
   * const { value, index } = await node.apply({ type: 'take', item: 'lamp', count: 1 }, { timeoutMs: 2_000 });
   * console.log(`${value} lamps are left after entry ${index}`);
   * ```
   */
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>> {
    if (options?.session !== undefined) return this.sessionCalls.applyWith(command, options.session, options);
    return new Promise((resolve, reject) => {
      const runtime = this.lifecycle.running();
      const timeoutMs = timeoutOf(options, this.options.applyTimeoutMs);
      const proposed = prepared(command, this.options);
      const encoded = encodeCommand(proposed, this.options);
      const data = sharesMemory(this.options.codec) ? runtime.proposals.staging.copy(encoded) : encoded;
      const { term, forward = true } = options ?? {};
      const call = new ApplyCall<R>(
        data,
        traceField(options),
        checkedFence(term),
        forward,
        this.knowsLeader,
        resolve,
        reject,
      );
      call.needs = timedCheck(proposed, data, this.options);
      runtime.proposals.add(call, options, timeoutMs, runtime.versionGate);
    });
  }

  /** Applies a batch of commands that a server has received in one frame from a client. */
  applyFrame(batch: CommandBatch): void {
    if (this.interceptsApply) applyOneByOne(this, batch);
    else this.sessionCalls.applyBatch(batch);
  }

  /** @internal Whether every command must pass through `apply`, because a subclass overrides that method. */
  protected get interceptsApply(): boolean {
    return this.apply !== ownApply;
  }

  /**
   * Call before proposing something that older releases do not understand. Throws `RAFT_UNSUPPORTED_VERSION`, naming the
   * members to upgrade, unless all support `level`. From then on a node below `level` is not admitted.
   */
  requireFeatureLevel(level: number): void {
    if (!Number.isInteger(level) || level < 1) {
      throw invalidArgument(`level ${shownNumber(level)} must be an integer from 1`);
    }
    this.lifecycle.running().capabilities.require(level);
  }

  /** Creates a client session, whose commands are applied exactly once despite lost messages. */
  session(options?: SessionOptions): ClientSession<C, R> {
    return new ClientSession(this.sessionCalls, options ?? {});
  }

  /**
   * Applies several commands in one write, in order, with one outcome each. Other callers' commands may come between
   * them. With a `session` that has a sequence number, the commands get consecutive numbers from it.
   */
  applyMany(commands: readonly C[], options?: ApplyOptions): Promise<PromiseSettledResult<ApplyResult<R>>[]> {
    if (typeof commands?.map !== 'function') throw invalidArgument('applyMany takes an array of commands');
    return Promise.allSettled(
      Array.from(commands, (command, i) => this.apply(command, this.sessionCalls.numbered(options, i))),
    );
  }

  /**
   * Queries the state machine. Linearizable unless `consistency` says otherwise. Unlike a command, the query is not copied,
   * so do not change it before the call has settled.
   *
   * @example
   * ```ts
   * const current = await node.read({ item: 'lamp' });
   * const local = await node.read({ item: 'lamp' }, { consistency: 'local' }); // may miss recent writes
   * console.log(current.value, local.value);
   * ```
   */
  read(query: Q, options?: ReadOptions): Promise<ReadResult<A>> {
    return this.readFrom(this.options.stateMachine, query, options ?? defaults);
  }

  /**
   * Resolves with the applied index once this node's state has the requested consistency. For programs that read the
   * state directly instead of through `read`. `lease` counts as `linearizable`, because the lease cannot be re-checked
   * after such a read.
   */
  async catchUp(options?: ReadOptions): Promise<number> {
    const consistency = options?.consistency === 'lease' ? 'linearizable' : (options?.consistency ?? 'linearizable');
    return (await this.readFrom(nobody, undefined, { ...options, consistency })).index;
  }

  private readFrom<P, T>(machine: Queryable<P, T>, query: P, options: ReadOptions): Promise<ReadResult<T>> {
    const answer = new Promise<ReadResult<T>>((resolve, reject) => {
      const settings = readSettingsOf(options);
      const runtime = this.lifecycle.running();
      this.consistencies ??= new Consistencies(runtime, async (call) => {
        // Unlike `barrier`, a read need not wait for queued commands.
        const left = this.deadlineOf(call, this.options.readTimeoutMs);
        return this.waitFor(await this.callLeader('barrier', {}, { repeatable: true }, left()), left());
      });
      const timeoutMs = timeoutOf(options, this.options.readTimeoutMs);
      this.consistencies.read(new ReadCall(this.consistencies, query, machine, settings, resolve, reject), timeoutMs);
    });
    const consistency = options.consistency ?? 'linearizable';
    // Observers use the consistency level as a metric label, so an invalid value must not reach them.
    return isConsistency(consistency) ? observedRead(answer, consistency, this.options) : answer;
  }

  /** An index that reflects every write acknowledged before the call: once it is applied, a read is linearizable. */
  readIndex(options?: CallOptions): Promise<number> {
    return this.indexCall(
      () => indexIsLate(this.leader),
      () => true,
      options,
      (runtime, call) => runtime.reads.add(call),
    );
  }

  /**
   * Resolves with the applied index once it has reached `index` on this node.
   *
   * @example
   * ```ts
   * // Catch up with every write that the cluster has acknowledged so far.
   * await node.waitFor(await node.readIndex(), { timeoutMs: 30_000 });
   * ```
   */
  async waitFor(index: number, options?: CallOptions): Promise<number> {
    checkIndex('index', index);
    const late = (): RaftError =>
      lateRead(`entry ${index} was not applied here before the deadline; this node is behind`);
    const isNear = ({ replica }: { readonly replica: Replica }): boolean => index <= replica.log.lastIndex;
    return this.indexCall(late, isNear, options, (runtime, call) => runtime.applied.add(index, call));
  }

  /**
   * Follows what this node's state machine applies, in log order. Nothing is buffered for a slow reader: if its next
   * changes are no longer available, it gets a change of type `snapshot` instead. Throws `RAFT_STOPPED` when the node
   * stops.
   */
  changes<T = C>(options?: ChangesOptions): AsyncGenerator<Change<T>> {
    const runtime = this.lifecycle.running();
    const from = options?.from ?? runtime.applied.current + 1;
    checkIndex('from', from);
    const changes: AsyncGenerator<Change<unknown>> = followChanges(
      () => this.lifecycle.running(),
      Math.max(1, from),
      options?.signal,
    );
    // Returning `C` itself would stop a node from being assignable to `RaftNode<never>`.
    return changes as AsyncGenerator<Change<T>>;
  }

  /**
   * Follows the events that the state machine's `openWatch` gives for `query`, in log order, on any node. The iteration throws
   * what the state machine throws, and `RAFT_STOPPED` when the node stops. `return()` ends it at once. The query is not
   * copied, so do not change it while the watch is open.
   */
  watch<E = unknown>(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<E>> {
    return watchState(() => this.lifecycle.running(), query, options ?? {});
  }

  /**
   * Appends an empty entry. Resolves once it and everything before it are applied here, with the index applied by then.
   * It does not overtake the commands that `limitApplyBacklog` keeps in this node's queue.
   */
  async barrier(options?: CallOptions): Promise<number> {
    const left = this.deadlineOf(options, this.options.applyTimeoutMs);
    const passed = this.lifecycle.running().proposals.queuePassed(left);
    if (passed !== undefined) await passed;
    const index = await this.callLeader('barrier', {}, { repeatable: true }, left());
    return this.waitFor(index, left());
  }

  /**
   * Runs `task` while this node is the leader, until its signal aborts. A run waits for the previous one to finish. If
   * it throws, the node transfers leadership and pauses its tasks for a second, longer after each further failure.
   * Returns a function that removes the task without aborting a current run.
   *
   * A task needs the leader's lease, which turns the fast failover off: after a crash of the leader, writes pause for a
   * whole election timeout. To learn only who the leader is, listen for the event `role.leader`.
   *
   * @example
   * ```ts
   * import { setTimeout as sleep } from 'node:timers/promises';
   *
   * node.onLeadership(async ({ term, signal }) => {
   *   while (!signal.aborted) {
   *     // With `term`, the command is rejected once this leadership has ended.
   *     await node.apply({ type: 'add', item: 'lamp', count: 10 }, { term, signal });
   *     await sleep(60_000, undefined, { signal });
   *   }
   * });
   * ```
   */
  onLeadership(task: LeadershipTask): () => void {
    if (typeof task !== 'function') throw invalidArgument(`onLeadership takes a function, not ${shown(task)}`);
    return this.lifecycle.onLeadership(task);
  }

  /**
   * Takes a snapshot and compacts the log. Resolves with the existing snapshot if nothing is new. The snapshot
   * continues if the call times out or is aborted.
   */
  snapshot(options?: CallOptions): Promise<SnapshotResult> {
    return new Promise((resolve, reject) => {
      const { calls, snapshots, applied } = this.lifecycle.running();
      const call = new SnapshotCall(resolve, reject);
      if (!calls.open(call, timeoutOf(options, this.options.snapshotTimeoutMs), options?.signal)) return;
      snapshots.takeThrough(applied.current).then(
        (result) => calls.resolve(call, plainCopy(result)),
        (error: unknown) => calls.reject(call, error),
      );
    });
  }

  /**
   * Returns the space of removed entries to the file system; the storage would otherwise reuse it. Writes are blocked
   * meanwhile, so start with the followers. `RAFT_COMPACTION_FAILED` means that nothing has changed.
   */
  async compact(options?: CallOptions): Promise<void> {
    this.lifecycle.running();
    await withCallOptions(this.compactStorage(), this.options.clock, options);
  }

  private async compactStorage(): Promise<void> {
    try {
      await having(this.options.storage, 'compact')?.compact();
    } catch (cause) {
      this.lifecycle.throwIfClosed(cause);
      const what = RaftError.from(cause).message;
      throw new RaftError('RAFT_COMPACTION_FAILED', `the storage could not be compacted: ${what}`, { cause });
    }
  }

  /**
   * Streams the entire state, ending with a checksum, for writing to a file. It contains every write acknowledged
   * before the first byte is requested. Throws `RAFT_STOPPED` if the node stops before the last byte is read.
   */
  async *backup(given?: BackupOptions): AsyncGenerator<Uint8Array> {
    const { consistency = 'linearizable', ...options } = given ?? {};
    const { nodeId, clusterId } = this;
    const { applied, snapshots } = this.lifecycle.running();
    const left = this.deadlineOf(options, this.options.readTimeoutMs);
    const index = consistency === 'local' ? applied.current : await this.readIndex(left());
    await this.waitFor(index, left());
    const chunks = snapshots.export(Math.max(1, index), (snapshot, stream) =>
      encodeBackup({ clusterId, nodeId, snapshot }, stream),
    );
    try {
      for await (const chunk of chunks) {
        if (options.signal?.aborted) throw options.signal.reason;
        yield chunk;
      }
    } catch (error) {
      this.lifecycle.throwIfClosed(error);
      throw error;
    }
  }

  /** @internal See `HistorySource`. */
  history(reader: HistoryReader): AsyncGenerator<Uint8Array> {
    return this.lifecycle.running().history.stream(reader);
  }

  /** For a call with several steps: returns a function that gives the options with the remaining time. */
  private deadlineOf(options: CallOptions | undefined, fallback: number): () => CallOptions {
    const { clock } = this.options;
    const deadline = clock.now() + timeoutOf(options, fallback);
    return () => ({ ...options, timeoutMs: Math.max(1, deadline - clock.now()) });
  }

  private indexCall(
    late: () => RaftError,
    isNear: (runtime: Runtime<C, R, Q, A>) => boolean,
    options: CallOptions | undefined,
    start: (runtime: Runtime<C, R, Q, A>, call: IndexCall) => void,
  ): Promise<number> {
    return new Promise((resolve, reject) => {
      const runtime = this.lifecycle.running();
      const call = new IndexCall(runtime.calls, late, isNear(runtime), resolve, reject);
      const timeoutMs = timeoutOf(options, this.options.readTimeoutMs);
      if (runtime.calls.open(call, timeoutMs, options?.signal)) start(runtime, call);
    });
  }
}

const ownApply = RaftNode.prototype.apply;
const defaults: ReadOptions = Object.freeze({});
const nobody: Queryable<undefined, undefined> = { query: () => undefined };
