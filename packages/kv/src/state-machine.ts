import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  type AppliedEntry,
  type Attachment,
  type EntryContext,
  type JobFigures,
  RaftError,
  type SnapshotContext,
  type StateAccess,
  type StateMachine,
  type WatchContext,
  type Watcher,
} from '@raft/core';
import { principalProblem } from './access/checks.js';
import { applyAccess, isRequestAs } from './access/requests.js';
import type { KvPrincipal } from './access/types.js';
import { isObject, keyProblem, type Problem } from './checks/fields.js';
import { checkOptions } from './checks/options.js';
import { atOnce, type Sliced } from './engine/operations.js';
import { putAtOnce } from './engine/writing.js';
import { applyEtcd } from './etcd/commands.js';
import { etcdAttachments } from './etcd/compile.js';
import { answerEtcd } from './etcd/queries.js';
import { watchAll } from './etcd/watches.js';
import { applyNative, nativeAttachments } from './native/commands.js';
import { EncodedSet } from './native/encoded-set.js';
import { invalid } from './native/errors.js';
import { answerNative, watchKeys } from './native/queries.js';
import { type MapCommand, type MapQuery, versionOf } from './protocol.js';
import { qualifiedName } from './recipes/layout.js';
import { wake } from './recipes/queue/maintenance.js';
import { statusOf } from './recipes/queue/queries.js';
import type { KvQueueStatus } from './recipes/queue/types.js';
import { commandProblem, withoutPayload } from './requests/command-checks.js';
import { mapAccess } from './requests/map-access.js';
import { queryProblem, watchProblem } from './requests/query-checks.js';
import { decodeSnapshot } from './snapshot/decode.js';
import { encodeRecords } from './snapshot/records.js';
import { encodeVersion1 } from './snapshot/version-1.js';
import type { KeySelector } from './store/key-range.js';
import type { Moment } from './store/lease-times.js';
import type { KvStateMachineOptions } from './store/limits.js';
import { Store } from './store/store.js';
import type { KvAnswer, KvAnswerTo, KvCommand, KvQuery, KvResult } from './types.js';
import { Watches } from './watch/watches.js';

const latestVersion = 3;
/** A smaller map fits every heap, so members put nothing about theirs into the log. */
const leastBytesForQuota = 1024 * 1024;
/** Number of 64 KiB blocks to hash before yielding to the event loop: about a millisecond. */
const blocksPerTurn = 8;

const notUpgraded = (version: number): string =>
  `${version === 2 ? 'transactions, leases and bytes' : 'limits, users and the steps of queues'} need application version ${version}: a state machine that wraps KvStateMachine must pass on its version, versionOf, onVersionChange, nextWakeTime and onWake`;

/**
 * A replicated, ordered map from strings to JSON values or bytes, with transactions, leases and watches. Every key has a
 * version: the index of the command that last wrote it.
 *
 * Values are stored as immutable text, so callers never hold a reference into the state.
 */
export class KvStateMachine implements StateMachine<KvCommand, KvResult, KvQuery, KvAnswer> {
  /** Version 2 adds transactions, leases, byte values, and history in snapshots. Version 3 adds the limits, the quota, queues and users. */
  readonly version: number = latestVersion;
  #store = this.#watched(new Store());
  readonly #watches = new Watches(this.#store);
  /** @internal */
  readonly access: StateAccess = mapAccess(() => this.#store);
  #options: KvStateMachineOptions = {};
  /** The last entry that this state is known to include; undefined after a restore that did not say. */
  #index: number | undefined = 0;

  /** Throws `RAFT_INVALID_CONFIG` for a wrong option. */
  constructor(options: KvStateMachineOptions = {}) {
    this.configure(options);
  }

  /** Replaces this member's settings, also while it runs. Throws `RAFT_INVALID_CONFIG` for a wrong option. */
  configure(options: KvStateMachineOptions): void {
    checkOptions(options);
    this.#options = structuredClone(options);
    this.#store.configure(this.#options);
  }

  /** The number of keys. */
  get size(): number {
    return this.#store.tree.size;
  }

  /** Throws `CommandRejected` for an invalid command. */
  apply(entry: AppliedEntry<KvCommand>): KvResult {
    this.#advance(entry);
    let outer: unknown = entry.command;
    if (outer instanceof EncodedSet) {
      const { key, text } = outer;
      const existed = keyProblem(key) === undefined ? putAtOnce(this.#store, key, text, entry.index) : undefined;
      if (existed !== undefined) return { ok: true, version: entry.index, existed };
      outer = outer.toJSON();
    }
    const as = isRequestAs(outer) ? outer : undefined;
    const given = withoutPayload(as === undefined ? outer : as.request);
    const problem = (as && principalProblem(as.principal)) ?? commandProblem(given);
    if (problem !== undefined) throw invalid(problem);
    const version = versionOf(as ?? given);
    if (version > this.#store.level) throw invalid(notUpgraded(version));
    const { index, clusterTime, wallTime } = entry;
    const moment = { index, clusterTime, wallTime, principal: as?.principal };
    // The public types name only the commands that programs send themselves. `KvClient` knows the results of the others.
    return this.#run(given as MapCommand, moment) as KvResult;
  }

  /** Throws `RAFT_INVALID_COMMAND` for an invalid query, and `RAFT_COMPACTED` for a revision that is too old. */
  query<Q extends KvQuery>(query: Q): KvAnswerTo<Q> {
    return atOnce(this.#answer(query)) as KvAnswerTo<Q>;
  }

  /** A node calls it instead of `query`, unless a subclass has its own `query`. */
  queryInSlices(query: KvQuery): Iterator<void, KvAnswer> | undefined {
    if (this.query !== ownQuery) return undefined;
    const { tree } = this.#store;
    const slices = this.#answer(query) as Sliced<KvAnswer>;
    let isFirst = true;
    return {
      next() {
        const next = slices.next();
        // From here on, writes copy what they change. Most queries end in their first slice, and save them that.
        if (isFirst && next.done !== true) tree.view();
        isFirst = false;
        return next;
      },
    };
  }

  openWatch(given: unknown, context: WatchContext): Watcher {
    const [query, principal] = unwrapped('watch', given);
    if (isObject(query) && query.type === 'etcd') return watchAll(this.#watches, context, principal);
    check('watch', watchProblem(query));
    return watchKeys(this.#watches, query as KeySelector, context, principal);
  }

  versionOf(command: KvCommand): number {
    return versionOf(command);
  }

  onVersionChange(entry: EntryContext): void {
    this.#advance(entry);
    this.#store.upgrade(entry.version ?? latestVersion, entry.index);
    const { level, queues } = this.#store;
    // The ids of jobs that are there already have followed the cluster time.
    if (level >= 3 && queues.byPrefix.size > 0) queues.dates.note(0, entry.clusterTime * 1_000, entry.wallTime ?? 0);
  }

  /** @internal */
  attachmentsOf(given: unknown): readonly Attachment[] {
    const [command, path] = isRequestAs(given) ? [given.request, ['request']] : [given, []];
    if (this.#store.level < 3 || !isObject(command) || command.payload !== undefined) return [];
    return command.type === 'etcd'
      ? etcdAttachments(command.request, [...path, 'request'])
      : nativeAttachments(command, path);
  }

  /** @internal A subclass's own `apply` gets plain objects. */
  decodeCommand(bytes: Uint8Array): KvCommand | undefined {
    return this.apply === ownApply && this.versionOf === ownVersionOf ? EncodedSet.of(bytes) : undefined;
  }

  /**
   * Keeps a lease until its next keep-alive, and returns whether it exists. This bypasses the log, so it is only for the lone
   * member of a test cluster.
   * @internal
   */
  keepLease(id: string): boolean {
    const lease = this.#store.leases.get(id);
    if (lease !== undefined) this.#store.leases.set({ ...lease, deadline: Number.MAX_SAFE_INTEGER });
    return lease !== undefined;
  }

  /** @internal */
  isLargeCommand(given: unknown): boolean {
    const command = isRequestAs(given) ? given.request : given;
    return isObject(command) && command.type === 'etcd';
  }

  /** @internal */
  memberCommand({ nodeId, members }: { readonly nodeId: string; readonly members: readonly string[] }): unknown {
    const { level, bytes, memberQuotas, ownQuotaBytes: quotaBytes } = this.#store;
    const matters = this.#options.quotaBytes !== undefined || bytes >= leastBytesForQuota || memberQuotas.size > 0;
    if (level < 3 || !matters) return undefined;
    if (memberQuotas.get(nodeId) === quotaBytes && [...memberQuotas.keys()].every((id) => members.includes(id)))
      return undefined;
    return { type: 'memberQuota', member: nodeId, quotaBytes, members } satisfies MapCommand;
  }

  quotaUsage(): { readonly bytes: number; readonly quotaBytes: number } {
    return { bytes: this.#store.bytes, quotaBytes: this.#store.limits.quotaBytes };
  }

  /** @internal The figures of every queue, for metrics. Ages are counted up to the date `wallNow`. */
  queueFigures(wallNow: number): KvQueueStatus[] {
    return Array.from(this.#store.queues.byPrefix.entries(), ([prefix, queue]) => ({
      ...statusOf(this.#store, queue, wallNow),
      name: qualifiedName(prefix),
    }));
  }

  /** @internal */
  jobFigures(wallNow: number): JobFigures {
    return {
      queues: this.queueFigures(wallNow),
      schedules: this.#store.schedules.figures(this.#store.tree.peek(), wallNow),
    };
  }

  nextWakeTime(): number | undefined {
    const { leases, queues, level } = this.#store;
    const [ofLease, ofQueue] = [leases.earliest?.deadline, level >= 3 ? queues.earliest?.time : undefined];
    return ofQueue === undefined ? ofLease : Math.min(ofQueue, ofLease ?? ofQueue);
  }

  onWake(entry: EntryContext): void {
    this.#advance(entry);
    wake(this.#store, entry);
  }

  /** In the format of the cluster's application version, so that every member can read it. */
  snapshot(): AsyncIterable<Uint8Array> {
    const store = this.#store;
    return stream(store.isUpgraded ? encodeRecords(store) : encodeVersion1(store.tree.view()));
  }

  /**
   * Replaces the state atomically after the last byte is verified. Rejects a corrupt snapshot and keeps the old state.
   */
  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    const store = await decodeSnapshot(snapshot);
    if (context?.restoredIndex !== undefined) store.restoredAt(context.restoredIndex);
    const previousIndex = this.#index ?? 0;
    store.configure(this.#options);
    this.#store = this.#watched(store);
    this.#index = context?.index;
    if (!store.isUpgraded && this.#index !== undefined) store.history.raiseStart(this.#index, this.#index + 1, 0);
    this.#watches.restored(store, previousIndex);
  }

  /** An incremental hash, updated by every write. Members compare it to detect divergence. */
  digest(): string {
    const { tree, fingerprint, leases, changeNumber, isUpgraded, access } = this.#store;
    const keys = `${tree.size}/${fingerprint >>> 0}`;
    const users = access.isInitial ? '' : `/${access.revision}`;
    return isUpgraded ? `${keys}/${leases.size}/${changeNumber}${users}` : keys;
  }

  /**
   * The SHA-256 of the keys, values and versions, in hexadecimal. The state is captured at the call and hashed concurrently with
   * later applies.
   */
  async stateHash(): Promise<string> {
    const blocks = encodeVersion1(this.#store.tree.view());
    const hash = createHash('sha256');
    let count = 0;
    for (const block of blocks) {
      hash.update(block);
      count += 1;
      if (count % blocksPerTurn === 0) await nextTurn();
    }
    return hash.digest('hex');
  }

  #run(command: MapCommand, moment: Moment): object {
    const store = this.#store;
    if (command.type === 'etcd') return applyEtcd(store, command.request, moment);
    if (command.type !== 'access') return applyNative(store, command, moment);
    const result = applyAccess(store, command, moment);
    if (!('failure' in result)) this.#watches.accessChanged();
    return result;
  }

  #answer(outer: unknown): Sliced<unknown> {
    const [given, principal] = unwrapped('query', outer);
    check('query', queryProblem(given));
    const query = given as MapQuery;
    return query.type === 'etcd'
      ? answerEtcd(this.#store, query, this.#watches, principal)
      : answerNative(this.#store, query, principal);
  }

  #advance({ index, clusterTime }: Pick<EntryContext, 'index' | 'clusterTime'>): void {
    this.#store.history.advance(clusterTime);
    // A snapshot of format 1 has no history, and only this entry shows where it ended.
    if (this.#index === undefined && !this.#store.isUpgraded) this.#store.history.raiseStart(index - 1, index, 0);
    this.#index = index;
  }

  #watched(store: Store): Store {
    store.onChange = (change) => this.#watches.changed(change);
    return store;
  }
}

const { query: ownQuery, apply: ownApply, versionOf: ownVersionOf } = KvStateMachine.prototype;

function check(what: string, problem: Problem): void {
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_COMMAND', `the ${what} is not valid: ${problem}`);
}

function unwrapped(what: string, given: unknown): readonly [request: unknown, principal: KvPrincipal | undefined] {
  if (!isRequestAs(given)) return [given, undefined];
  check(what, principalProblem(given.principal));
  return [given.request, given.principal];
}

async function* stream(blocks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* blocks;
}
