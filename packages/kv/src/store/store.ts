import { AccessModel } from '../access/model.js';
import { Schedules } from '../recipes/cron-metrics.js';
import { namespaceLength } from '../recipes/layout.js';
import { Queues } from '../recipes/queue/queues.js';
import { Tree } from '../tree/tree.js';
import type { Change } from './change.js';
import { defaultSharedLimits, History, type ReadableHistory } from './history.js';
import { type Lease, Leases } from './leases.js';
import { defaultHistory, defaultWork, heapShares, type KvLimits, type KvStateMachineOptions } from './limits.js';
import { type KvRecord, plainRecord, recordOf } from './record.js';
import { KeySizes, leaseOverheadBytes } from './size.js';

type WorkLimits = Pick<KvLimits, keyof typeof defaultWork>;

/** What a query gets: nothing in it changes the replicated state. */
export interface ReadableStore
  extends Readonly<
    Pick<
      Store,
      | 'level'
      | 'changeNumber'
      | 'sequence'
      | 'restoredRevision'
      | 'bytes'
      | 'limits'
      | 'queryLimits'
      | 'workLimits'
      | 'access'
    >
  > {
  readonly compactedNumber: number;
  readonly isFull: boolean;
  readonly queues: Pick<Queues, 'byPrefix' | 'dates'>;
  readonly tree: Pick<Tree<KvRecord>, 'size' | 'peek'>;
  readonly leases: Pick<Leases, 'size' | 'get' | 'view' | 'peek' | 'keysOf' | 'countKeys'>;
  readonly history: ReadableHistory;
  readonly clientUrls: ReadonlyMap<string, string>;
}

/**
 * The replicated state: keys, leases and recent changes. A command writes with `put` and `delete`, which later reads see, and ends
 * with `commit` or `rollBack`.
 */
export class Store {
  /** The application version that the state has reached. */
  level = 1;
  readonly sizes = new KeySizes();
  readonly queues = new Queues();
  readonly schedules = new Schedules();
  /** The users and roles, from application version 3. */
  access = new AccessModel();
  /** The limits that were set for the cluster, from application version 3. */
  clusterLimits: Partial<KvLimits> = {};
  /** The size that each member can hold, of those that have said it. */
  readonly memberQuotas = new Map<string, number>();
  /** The quota that commands are held to. It follows from the two above. */
  quotaBytes = Number.POSITIVE_INFINITY;
  workLimits: WorkLimits = defaultWork;
  /** The size of the data and the quota when that last refused a write. It decides no command, and is in no snapshot. */
  lastRefusal: { readonly dataBytes: number; readonly quotaBytes: number } | undefined;
  /** This member's own settings. */
  #options: KvStateMachineOptions = {};
  /**
   * Counts the commits that changed a key, without the gaps of log indexes; etcd's protocol calls it the revision. 0 until the
   * cluster has application version 2, under which alone leases and byte values exist.
   */
  changeNumber = 0;
  /** The revision of the last compaction through etcd's protocol. */
  compactedNumber = 0;
  /** Where each member serves etcd's protocol, by its id. */
  readonly clientUrls = new Map<string, string>();
  /** The number in the last appended key. */
  sequence = 0;
  /** See `restoredAt`; 0 if the cluster was never restored. Core gives it with every snapshot, so it is in none. */
  restoredRevision = 0;
  /** The sum of the records' checksums, modulo 2³². */
  fingerprint = 0;
  onChange: (change: Change) => void = () => {};
  #pending: Change[] = [];
  readonly #pendingLeases: Lease[] = [];

  constructor(
    readonly tree = new Tree<KvRecord>(),
    readonly leases = new Leases(),
    readonly history = new History(),
  ) {}

  get isUpgraded(): boolean {
    return this.level >= 2;
  }

  /** The size that the quota limits. */
  get bytes(): number {
    return this.sizes.data + this.sizes.recipes + this.leases.granted * leaseOverheadBytes;
  }

  /** The map has reached its quota, or that has refused a write and neither has changed since. */
  get isFull(): boolean {
    const { lastRefusal, quotaBytes } = this;
    return (
      this.bytes >= quotaBytes || (lastRefusal?.dataBytes === this.sizes.data && lastRefusal.quotaBytes === quotaBytes)
    );
  }

  get ownQuotaBytes(): number {
    return this.#options.quotaBytes ?? heapShares.quotaBytes;
  }

  /** The limits that hold on this member. */
  get limits(): KvLimits {
    const { maxChanges, maxBytes, maxAgeMs } = this.history.olderLimits ?? {
      ...defaultHistory,
      ...this.history.limits,
    };
    return {
      quotaBytes: this.clusterLimits.quotaBytes ?? Math.min(this.quotaBytes, this.ownQuotaBytes),
      ...this.workLimits,
      historyMaxChanges: maxChanges,
      historyMaxBytes: maxBytes,
      historyMaxAgeMs: maxAgeMs,
    };
  }

  /** A query runs in slices, so it may go through the whole map a few times. It may return all of it only if its caller `streams` that. */
  queryLimits(streams: boolean): WorkLimits {
    const { maxKeysVisited, maxBytesTouched } = this.workLimits;
    return {
      maxKeysVisited: maxKeysVisited + 2 * (this.tree.size + this.history.length),
      maxBytesTouched: maxBytesTouched + (streams ? 2 * this.bytes + this.history.bytes : 0),
    };
  }

  configure(options: KvStateMachineOptions): void {
    this.#options = options;
    this.#applyLimits();
  }

  /** Null returns a limit to its default. */
  setLimits(changes: { readonly [Name in keyof KvLimits]?: number | null | undefined }): void {
    const given = Object.entries(changes).filter(([, value]) => value !== undefined);
    const all = Object.entries({ ...this.clusterLimits, ...Object.fromEntries(given) });
    this.clusterLimits = Object.fromEntries(all.filter(([, value]) => value !== null));
    this.#applyLimits();
  }

  limitHistory(maxChanges: number | undefined, maxBytes: number | undefined): void {
    const { history } = this;
    if (this.level < 3)
      history.limits = {
        maxChanges: maxChanges ?? history.limits.maxChanges,
        maxBytes: maxBytes ?? history.limits.maxBytes,
      };
    else this.setLimits({ historyMaxChanges: maxChanges, historyMaxBytes: maxBytes });
    history.trim();
  }

  /** Also forgets the quotas of all but `members`. */
  setMemberQuota(member: string, quotaBytes: number, members: readonly string[]): void {
    this.memberQuotas.set(member, quotaBytes);
    for (const id of this.memberQuotas.keys()) if (!members.includes(id)) this.memberQuotas.delete(id);
    this.#applyLimits();
  }

  #applyLimits(): void {
    if (this.level < 3) return;
    const { history, clusterLimits: set } = this;
    const own = this.#options.history;
    const { maxKeysVisited = defaultWork.maxKeysVisited, maxBytesTouched = defaultWork.maxBytesTouched } = set;
    this.workLimits = { maxKeysVisited, maxBytesTouched };
    this.quotaBytes = set.quotaBytes ?? Math.min(...this.memberQuotas.values());
    history.limits = {
      maxChanges: Math.min(set.historyMaxChanges ?? Infinity, defaultSharedLimits.maxChanges),
      maxBytes: Math.min(set.historyMaxBytes ?? Infinity, defaultSharedLimits.maxBytes),
    };
    history.olderLimits = {
      maxChanges: set.historyMaxChanges ?? own?.maxChanges ?? defaultHistory.maxChanges,
      maxBytes: set.historyMaxBytes ?? own?.maxBytes ?? defaultHistory.maxBytes,
      maxAgeMs: set.historyMaxAgeMs ?? own?.maxAgeMs ?? defaultHistory.maxAgeMs,
      maxHeapBytes: heapShares.historyBytes,
    };
    history.trim();
  }

  upgrade(level: number, index: number): void {
    if (this.level < 2 && level >= 2) {
      // The records of version 1 have their log index as their change number, so counting continues above it.
      this.changeNumber = this.tree.size === 0 ? 1 : index;
      if (this.tree.size > 0) this.history.raiseStart(0, 0, index);
      this.level = 2;
    }
    if (this.level >= 3 || level < 3) return;
    this.level = 3;
    // Limits that somebody has chosen stay, and the others become the new defaults.
    const { maxChanges, maxBytes } = this.history.limits;
    this.setLimits({
      historyMaxChanges: maxChanges === defaultSharedLimits.maxChanges ? null : maxChanges,
      historyMaxBytes: maxBytes === defaultSharedLimits.maxBytes ? null : maxBytes,
    });
  }

  /**
   * The cluster was restored or recovered at this log index. Clients may have kept numbers that the lost cluster gave out after this
   * state, so the counters continue above them, and no earlier revision can be read or watched. Repeating it changes nothing.
   */
  restoredAt(index: number): void {
    this.restoredRevision = index;
    if (this.history.shared.read >= index) return;
    this.changeNumber = Math.max(this.changeNumber + 1, index);
    this.level = Math.max(this.level, 2);
    this.sequence = Math.max(this.sequence, index);
    this.history.compact(index);
    this.history.raiseStart(index, index + 1, this.changeNumber);
  }

  /** Cluster time does not go back when a backup is restored. */
  nextSequence(clusterTime: number): number {
    this.sequence = Math.max(this.sequence + 1, Math.floor(clusterTime * 1_000));
    return this.sequence;
  }

  /** Returns the previous record. */
  put(given: string, text: string, version: number, lease = ''): KvRecord | undefined {
    const number = this.#nextNumber;
    // With the tree's string, the history does not keep a copy of the key for each of its changes.
    this.tree.update(given, (previous, key) => {
      const record = this.isUpgraded
        ? recordOf(key, text, version, lease, number, previous?.created ?? number, (previous?.writes ?? 0) + 1)
        : plainRecord(key, text, version);
      this.#pending.push({ key, version, number, record, previous });
      this.#replace(key, previous, record);
      return record;
    });
    return this.#pending.at(-1)!.previous;
  }

  /** Returns the previous record. */
  delete(key: string, version: number): KvRecord | undefined {
    const previous = this.tree.delete(key);
    if (previous === undefined) return undefined;
    this.#pending.push({ key, version, number: this.#nextNumber, record: undefined, previous });
    this.#replace(key, previous, undefined);
    return previous;
  }

  /** Adds a lease that `rollBack` removes again. */
  grant(lease: Lease): void {
    this.leases.set(lease);
    this.#pendingLeases.push(lease);
  }

  /** Removes a lease and its keys, in the given order, and commits. */
  revoke(id: string, version: number, keys: readonly string[]): void {
    for (const key of keys) this.delete(key, version);
    this.leases.delete(id);
    this.commit();
  }

  get hasPendingChanges(): boolean {
    return this.#pending.length > 0;
  }

  commit(): void {
    const changes = this.#pending.length > 1 ? merged(this.#pending) : this.#pending;
    this.#pending = [];
    if (changes.length > 0) this.changeNumber = this.#nextNumber;
    for (const change of changes) {
      const { key, record, previous } = change;
      this.fingerprint = (this.fingerprint + (record?.checksum ?? 0) - (previous?.checksum ?? 0)) | 0;
      if (previous?.lease) this.leases.detach(previous.lease, key);
      if (record?.lease) this.leases.attach(record.lease, key);
      this.history.add(change);
      this.onChange(change);
    }
    for (const { previous } of changes) if (previous?.lease) this.leases.dropIfUnused(previous.lease);
    if (this.#pendingLeases.length === 0) return;
    for (const { id } of this.#pendingLeases.splice(0)) this.leases.dropIfUnused(id);
  }

  rollBack(): void {
    for (const { key, record, previous } of this.#pending.splice(0).reverse()) {
      this.#replace(key, record, previous);
      if (previous === undefined) this.tree.delete(key);
      else this.tree.set(key, previous);
    }
    for (const { id } of this.#pendingLeases.splice(0)) this.leases.delete(id);
  }

  #replace(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    this.sizes.replace(key, previous, record);
    this.index(key, previous, record);
  }

  /** Brings the indexes of recipes up to date with the change of a key. */
  index(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    const at = namespaceLength(key);
    if (at < 0) return;
    this.queues.replace(key, at, previous, record);
    this.schedules.replace(key, at, record);
  }

  get #nextNumber(): number {
    return this.isUpgraded ? this.changeNumber + 1 : 0;
  }
}

/** One change per key, so that a version never stands for two values. */
function merged(changes: Change[]): Change[] {
  // As after deleting a range, which can have very many keys.
  if (changes.every(({ key }, i) => i === 0 || changes[i - 1]!.key < key)) return changes;
  const byKey = new Map<string, Change>();
  for (const change of changes) {
    const first = byKey.get(change.key);
    byKey.set(change.key, first === undefined ? change : { ...change, previous: first.previous });
  }
  return [...byKey.values()].filter(({ record, previous }) => record !== undefined || previous !== undefined);
}
