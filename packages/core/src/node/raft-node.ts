import type {
  ApplyOptions,
  ApplyResult,
  BackupOptions,
  CallOptions,
  ReadOptions,
  ReadResult,
  SnapshotResult,
  StopOptions,
} from '../api/types.js';
import type { Replica } from '../consensus/replica.js';
import { RaftError } from '../contracts/errors.js';
import type { Storage } from '../contracts/storage.js';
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
import { sharesMemory } from './config/codecs.js';
import type { RaftNodeOptions, ResolvedOptions } from './config/options.js';
import type { LeaderArguments, LeaderMethod, MembershipMethod } from './leadership/rpc-methods.js';
import type { LeadershipTask } from './leadership/tasks.js';
import type { TransferResult } from './leadership/transfer.js';
import type { Lifecycle } from './lifecycle.js';
import { invalidCall } from './loop/error-factories.js';
import { timeoutOf } from './loop/pending-calls.js';
import { within } from './loop/with-deadline.js';
import type { AddNodeOptions, MembershipOptions, MembershipResult, ReachOptions } from './membership/changer.js';
import type { NewMember } from './membership/changes.js';
import { makeParts, type NodeParts } from './node-parts.js';
import { ReportingNode } from './node-status.js';
import { IndexCall } from './reads/read-index.js';
import { type Answering, Consistencies, indexIsLate, lateRead, ReadCall } from './reads/reader.js';
import type { Runtime } from './runtime/runtime.js';
import { SnapshotCall } from './snapshots/snapshotter.js';
import { observedRead } from './telemetry/read-metrics.js';
import { traceField } from './telemetry/trace-field.js';
import { ClientSession, type SessionOptions } from './writes/client-session.js';
import { encodeCommand } from './writes/commands.js';
import { ApplyCall } from './writes/proposal.js';
import { numbered, SessionCalls } from './writes/session-proposer.js';

/**
 * One member of a cluster: give it a state machine, a storage and a transport, and the same commands are applied in the
 * same order on every member.
 */
export class RaftNode<C = unknown, R = unknown, Q = unknown, A = unknown> extends ReportingNode {
  private readonly options: ResolvedOptions<C, R, Q, A>;
  private readonly lifecycle: Lifecycle<C, R, Q, A>;
  private readonly sessionCalls: SessionCalls<C, R>;
  private consistencies: Consistencies | null = null;
  private readonly knowsLeader = (): boolean => this.leader !== null;

  /**
   * Founds a cluster of one in an empty storage; the others are added. Not needed where `peers` says who founds it. Once:
   * rejects with `RAFT_ALREADY_BOOTSTRAPPED` when the storage holds a member's data.
   */
  static bootstrap(options: BootstrapOptions): Promise<void> {
    return bootstrap(options);
  }

  /** Whether a storage, closed before and after, holds the data of a member. */
  static hasState(storage: Storage): Promise<boolean> {
    return hasState(storage);
  }

  /**
   * Fills an empty storage, closed before and after, from a backup. Nodes that were restored from one backup and list each
   * other as peers form one new cluster; or restore one node and add the others. Members of the old cluster are rejected.
   * Rejects with `RAFT_ALREADY_BOOTSTRAPPED` when the
   * storage holds a member's data, and with `RAFT_STORAGE_CORRUPT` when the backup is not whole; nothing is changed then.
   */
  static restore(
    backup: AsyncIterable<Uint8Array>,
    storage: Storage,
    options?: RestoreOptions,
  ): Promise<RestoreResult> {
    return restore(backup, storage, options);
  }

  /** Reads a whole backup, and says what it holds. Rejects with `RAFT_STORAGE_CORRUPT` unless it is intact. */
  static verifyBackup(backup: AsyncIterable<Uint8Array>): Promise<BackupInfo> {
    return verifyBackup(backup);
  }

  /**
   * After a majority is lost for good: makes the storage of a surviving member that of a cluster of one, and says what may
   * be lost. Everybody else is refused from then on, with `RAFT_CLUSTER_MISMATCH`, until its storage is emptied and it is
   * added. Never while a majority can still be brought back: see docs/internals/identity.md.
   */
  static recoverCluster(options: RecoverOptions): Promise<RecoveryReport> {
    return recoverCluster(options);
  }

  /** What a node would find in its storage, closed before and after, and what of it is damaged. Changes nothing. */
  static inspect(storage: Storage): Promise<StoredNode> {
    return inspect(storage);
  }

  /**
   * The entries in the storage of a node that does not run; it is open while they are read, and nothing is changed. Some
   * of the last may never have been committed. Throws `RAFT_STORAGE_CORRUPT` where one is damaged.
   */
  static readStoredLog(storage: Storage, options?: ReadStoredLogOptions): AsyncGenerator<StoredEntry> {
    return readStoredLog(storage, options);
  }

  /** Checks the options and does nothing else. Throws `RAFT_INVALID_CONFIG` with every problem there is. */
  constructor(options: RaftNodeOptions<C, R, Q, A>) {
    const parts = makeParts(options);
    // What is said of them does not depend on the types of commands and answers.
    super(parts as unknown as NodeParts);
    this.options = parts.options;
    this.lifecycle = parts.lifecycle;
    this.sessionCalls = new SessionCalls({
      options: this.options,
      running: () => this.lifecycle.running(),
      knowsLeader: this.knowsLeader,
    });
  }

  /**
   * Opens the storage, restores the state machine and listens. Resolves when the node runs: it takes part once a majority has
   * accepted its data, and fails when they are refused. A start that fails closes what it opened and rejects with the reason;
   * the node is `failed` then.
   */
  start(): Promise<void> {
    return this.lifecycle.start();
  }

  /**
   * Settles what is pending and closes. Graceful, the default: waits up to `timeoutMs` for the calls that are under way.
   * Idempotent; a node that was never started just becomes `stopped`.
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
   */
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>> {
    if (options?.session !== undefined) return this.sessionCalls.applyWith(command, options.session, options);
    return new Promise((resolve, reject) => {
      const runtime = this.lifecycle.running();
      const timeoutMs = timeoutOf(options, this.options.applyTimeoutMs);
      const encoded = encodeCommand(command, this.options);
      const data = sharesMemory(this.options.codec) ? runtime.proposals.staging.copy(encoded) : encoded;
      const { term, forward = true } = options ?? {};
      const call = new ApplyCall<R>(data, traceField(options), term, forward, this.knowsLeader, resolve, reject);
      runtime.proposals.add(call, options, timeoutMs);
    });
  }

  /**
   * Call before proposing something that older releases do not understand. Throws `RAFT_UNSUPPORTED_VERSION`, naming the
   * members to upgrade, unless all support `level`. From then on a node below `level` is not admitted.
   */
  requireFeatureLevel(level: number): void {
    if (!Number.isInteger(level) || level < 1)
      throw invalidCall('RAFT_VALIDATION', `level ${level} must be an integer from 1`);
    this.lifecycle.running().capabilities.require(level);
  }

  /** A client whose commands are applied exactly once, whatever gets lost on the way. */
  session(options: SessionOptions = {}): ClientSession<C, R> {
    return new ClientSession(this.sessionCalls, options);
  }

  /**
   * Several commands in one write, in their order, one outcome each; others' commands may come between them. With a
   * `session` that numbers the first, the others have the numbers after it.
   */
  applyMany(commands: readonly C[], options?: ApplyOptions): Promise<PromiseSettledResult<ApplyResult<R>>[]> {
    return Promise.allSettled(commands.map((command, i) => this.apply(command, numbered(options, i))));
  }

  /** Asks the state machine. Linearizable unless a weaker consistency is asked for by name. */
  read(query: Q, options: ReadOptions = defaults): Promise<ReadResult<A>> {
    return this.readFrom(this.options.stateMachine, query, options);
  }

  /**
   * Resolves with the index applied here once this node's state is as fresh as asked for: for programs that look at the
   * state themselves, and not through `read`. A lease cannot be looked at again afterwards: it counts as linearizable.
   */
  async catchUp(options: ReadOptions = defaults): Promise<number> {
    const consistency = options.consistency === 'lease' ? 'linearizable' : (options.consistency ?? 'linearizable');
    return (await this.readFrom(nobody, undefined, { ...options, consistency })).index;
  }

  private readFrom<P, T>(machine: Answering<P, T>, query: P, options: ReadOptions): Promise<ReadResult<T>> {
    const answer = new Promise<ReadResult<T>>((resolve, reject) => {
      if (options.minIndex !== undefined) checkIndex('minIndex', options.minIndex);
      const runtime = this.lifecycle.running();
      this.consistencies ??= new Consistencies(runtime, this.options, (call) => this.barrier(call));
      const timeoutMs = timeoutOf(options, this.options.readTimeoutMs);
      this.consistencies.read(new ReadCall(this.consistencies, query, machine, options, resolve, reject), timeoutMs);
    });
    return observedRead(answer, options.consistency ?? 'linearizable', this.options);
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

  /** Resolves with the applied index once it has reached `index` on this node. */
  async waitFor(index: number, options?: CallOptions): Promise<number> {
    checkIndex('index', index);
    const late = (): RaftError =>
      lateRead(`entry ${index} was not applied here before the deadline; this node is behind`);
    const isNear = ({ replica }: { readonly replica: Replica }): boolean => index <= replica.log.lastIndex;
    return this.indexCall(late, isNear, options, (runtime, call) => runtime.applied.add(index, call));
  }

  /** Appends an empty entry. Resolves once it and everything before it are applied here, with the index applied by then. */
  async barrier(options?: CallOptions): Promise<number> {
    const left = this.deadlineOf(options, this.options.applyTimeoutMs);
    const index = (await this.callLeader('barrier', {}, true, left())) as number;
    return this.waitFor(index, left());
  }

  /**
   * Runs `task` while this node leads, until the signal it is given aborts; a run waits for the end of the one before it. A
   * throw hands leadership over, and this node's tasks rest for a second, and longer each time
   * they fail again. Gives a function that takes the task away; one that is running then goes on to its end.
   */
  onLeadership(task: LeadershipTask): () => void {
    return this.lifecycle.onLeadership(task);
  }

  /**
   * Adds a member, from any node: it joins as a learner, catches up, and then votes, unless it is to stay a learner.
   * Resolves when that is committed. Of one that is a member at this address already, only this changes: whether a learner is
   * to get a vote.
   */
  addNode(id: string, address: string, port: number, options: AddNodeOptions = {}): Promise<MembershipResult> {
    const { learner = false, metadata } = options;
    const member = { id, address, port, learner, ...(metadata !== undefined && { metadata }) };
    return this.change('addNode', { member, ...waiting(options) }, options);
  }

  /**
   * Removes a member, from any node, also the leader itself. Once it resolves the member may be switched off: a leader has
   * handed over. Removing one that is not a member does nothing.
   */
  removeNode(id: string, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change('removeNode', { id, ...expected(options) }, options);
  }

  /** Gives a learner a vote once it has caught up. One that has not by the deadline stays a learner. */
  promoteNode(id: string, options?: ReachOptions): Promise<MembershipResult> {
    return this.change('promoteNode', { id, ...waiting(options) }, options);
  }

  /** Takes a voter's vote; it stays a learner. */
  demoteNode(id: string, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change('demoteNode', { id, ...expected(options) }, options);
  }

  /** Changes where a member is reached. Default of `port`: as before. */
  updateNode(id: string, address: string, port?: number, options?: MembershipOptions): Promise<MembershipResult> {
    const place = port === undefined ? { address } : { address, port };
    return this.change('updateNode', { id, ...place, ...expected(options) }, options);
  }

  /**
   * Adds the new members as learners. Once they have caught up, one change gives them their votes and removes the others: at no
   * moment is there less than either majority.
   */
  replaceNodes(
    { add = [], remove = [] }: { readonly add?: readonly NewMember[]; readonly remove?: readonly string[] },
    options?: ReachOptions,
  ): Promise<MembershipResult> {
    return this.change('replaceNodes', { add, remove, ...waiting(options) }, options);
  }

  /**
   * Replaces the storage of a member, after a lost disk: in one change it loses its vote, and a node with empty storage may
   * start under its id, at `address` and `port` if they are given. Resolves when that node has caught up and votes again.
   */
  replaceNode(id: string, address?: string, port?: number, options?: ReachOptions): Promise<MembershipResult> {
    const place = { ...(address !== undefined && { address }), ...(port !== undefined && { port }) };
    return this.change('replaceNode', { id, ...place, ...waiting(options) }, options);
  }

  /** Hands leadership to `target`, or to the voter that is furthest. Resolves when the new leader is known. */
  async transferLeadership(target?: string, options?: CallOptions): Promise<TransferResult> {
    const result = await this.callLeader('transferLeadership', { target: target ?? null }, false, options);
    return result as TransferResult;
  }

  /** Has the leader hand over to whoever is furthest, like `transferLeadership()`; only on the leader itself. */
  async stepDown(options?: CallOptions): Promise<TransferResult> {
    const { transfers } = this.lifecycle.running().leaderService;
    const timeoutMs = timeoutOf(options, this.options.membershipTimeoutMs);
    options?.signal?.throwIfAborted();
    return transfers.transfer(null, timeoutMs, options);
  }

  /**
   * Takes a snapshot and compacts the log behind it. Resolves with the existing one when nothing is new. A call that gives
   * up leaves the snapshot to go on.
   */
  snapshot(options?: CallOptions): Promise<SnapshotResult> {
    return new Promise((resolve, reject) => {
      const { calls, snapshots } = this.lifecycle.running();
      const call = new SnapshotCall(resolve, reject);
      if (!calls.open(call, timeoutOf(options, this.options.snapshotTimeoutMs), options?.signal)) return;
      snapshots.snapshotter.take().then(
        (result) => calls.resolve(call, result),
        (error: unknown) => calls.reject(call, error),
      );
    });
  }

  /**
   * Has the storage give back to the file system what removed entries took, which it would otherwise reuse. Its writes wait
   * meanwhile, so begin with the followers. `RAFT_COMPACTION_FAILED` means that nothing has changed.
   */
  async compact(options?: CallOptions): Promise<void> {
    this.lifecycle.running();
    await within(this.compactStorage(), this.options.clock, options);
  }

  private async compactStorage(): Promise<void> {
    try {
      await this.options.storage.compact?.();
    } catch (cause) {
      const what = cause instanceof Error ? cause.message : String(cause);
      throw new RaftError('RAFT_COMPACTION_FAILED', `the storage could not be compacted: ${what}`, { cause });
    }
  }

  /**
   * The whole state as a stream that ends with its checksum: write it to a file. It holds everything that was acknowledged
   * before the first byte is asked for.
   */
  async *backup({ consistency = 'linearizable', ...options }: BackupOptions = {}): AsyncGenerator<Uint8Array> {
    const { nodeId, clusterId } = this;
    const { applied, snapshots } = this.lifecycle.running();
    const left = this.deadlineOf(options, this.options.readTimeoutMs);
    const index = consistency === 'local' ? applied.current : await this.readIndex(left());
    await this.waitFor(index, left());
    const chunks = snapshots.export(Math.max(1, index), (snapshot, stream) =>
      encodeBackup({ clusterId, nodeId, snapshot }, stream),
    );
    for await (const chunk of chunks) {
      options.signal?.throwIfAborted();
      yield chunk;
    }
  }

  /** Gives what is left of the time for a call that takes several steps. */
  private deadlineOf(options: CallOptions | undefined, fallback: number): () => CallOptions {
    const { clock } = this.options;
    const deadline = clock.now() + timeoutOf(options, fallback);
    return () => ({ ...options, timeoutMs: Math.max(1, deadline - clock.now()) });
  }

  private async change<M extends MembershipMethod>(
    method: M,
    args: LeaderArguments[M],
    options: MembershipOptions | undefined,
  ): Promise<MembershipResult> {
    if (options?.dryRun === true)
      return (await this.callLeader('checkChange', { method, args }, true, options)) as MembershipResult;
    if (method === 'addNode') this.lifecycle.running().bootstrapper.restoredStart.choose();
    const repeatable = options?.expectedIndex === undefined;
    return (await this.callLeader(method, args, repeatable, options)) as MembershipResult;
  }

  private async callLeader<M extends LeaderMethod>(
    method: M,
    args: LeaderArguments[M],
    repeatable: boolean,
    options: CallOptions | undefined,
  ): Promise<unknown> {
    const timeoutMs = timeoutOf(options, this.options.membershipTimeoutMs);
    return this.lifecycle.running().leaderService.calls.call(method, args, timeoutMs, repeatable, options);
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

const defaults: ReadOptions = Object.freeze({});
const nobody: Answering<undefined, undefined> = { query: () => undefined };

function checkIndex(name: string, index: number): void {
  if (Number.isInteger(index) && index >= 0) return;
  throw invalidCall('RAFT_VALIDATION', `${name} ${index} must be the index of an entry, an integer`);
}

function expected(options: MembershipOptions | undefined): { readonly expectedIndex?: number } {
  return options?.expectedIndex === undefined ? {} : { expectedIndex: options.expectedIndex };
}

const defaultReachTimeoutMs = 5_000;

function waiting(options: ReachOptions | undefined): Pick<ReachOptions, 'expectedIndex' | 'reachTimeoutMs'> {
  const reachTimeoutMs = options?.reachTimeoutMs ?? options?.timeoutMs ?? defaultReachTimeoutMs;
  // Arguments travel as JSON, which has no Infinity.
  return { ...expected(options), ...(Number.isFinite(reachTimeoutMs) && { reachTimeoutMs }) };
}
