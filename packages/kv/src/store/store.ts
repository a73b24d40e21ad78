import { Tree } from '../tree/tree.js';
import { since } from '../versions.js';
import { asciiLength, byteKey } from './byte-keys.js';
import type { Change } from './change.js';
import { ElapsedClock } from './elapsed-clock.js';
import { History, type ReadableHistory } from './history.js';
import { Leases, type NewLease } from './leases.js';
import { type KvRecord, plainRecord, recordOf } from './record.js';

/** The read-only view of the store that queries use. */
export interface ReadableStore
  extends Readonly<Pick<Store, 'version' | 'changeNumber' | 'compactedNumber' | 'sequence' | 'restoredRevision'>> {
  readonly tree: Pick<Tree<KvRecord>, 'size' | 'peek'>;
  readonly byBytes: Pick<Tree<KvRecord>, 'peek'>;
  readonly leases: Pick<Leases, 'size' | 'get' | 'view' | 'peek' | 'keysOf' | 'countKeys' | 'deadlineOf'>;
  readonly clock: Readonly<Pick<ElapsedClock, 'at' | 'clusterTime'>>;
  readonly history: ReadableHistory;
  readonly clientUrls: ReadonlyMap<string, string>;
}

/** Notifies the layers above the store of its changes. */
export interface StoreObserver {
  /** A key's record was replaced: by a write, by a rollback, or by loading a snapshot. */
  replaced(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void;
  committed(change: Change): void;
}

/**
 * The replicated state: keys, leases and recent changes. A command writes with `put` and `delete`, which later reads
 * see, and ends with `commit` or `rollBack`.
 */
export class Store {
  /** The application version that the state has reached. */
  version = 1;
  tree = new Tree<KvRecord>();
  /** A second index of the non-ASCII keys, as byte strings, because etcd's protocol orders them differently. */
  readonly byBytes = new Tree<KvRecord>();
  readonly clock = new ElapsedClock();
  readonly leases = new Leases(this.clock);
  readonly history = new History();
  /**
   * Counts the commits that changed a key, without the gaps of log indexes; etcd's protocol calls it the revision. It
   * is 0 until the cluster reaches application version 2, which also introduces leases and byte values.
   */
  changeNumber = 0;
  /** The revision of the last compaction through etcd's protocol. */
  compactedNumber = 0;
  /** Where each member serves etcd's protocol, by its id. */
  readonly clientUrls = new Map<string, string>();
  /** The last sequence number that was issued, as for the key of an `append` step or the id of a job. */
  sequence = 0;
  /**
   * The log index of the last restore or recovery, or 0. Not stored in snapshots, because core passes it to `restore`.
   */
  restoredRevision = 0;
  #pending: Change[] = [];
  readonly #pendingLeases: string[] = [];
  readonly #observer: StoreObserver;

  constructor(observer: StoreObserver) {
    this.#observer = observer;
  }

  get isUpgraded(): boolean {
    return this.version >= since.transactions;
  }

  /** Makes the views that a query has taken immutable. From here on, writes copy what they change. */
  freezeViews(): void {
    this.tree.view();
    this.byBytes.view();
  }

  /** Indexes a key of a snapshot. The decoder builds `tree` itself. */
  load(key: string, record: KvRecord): void {
    if (record.lease !== '') this.leases.attach(record.lease, key);
    this.#replace(key, undefined, record);
  }

  upgrade(version: number, index: number): void {
    if (this.version < since.transactions && version >= since.transactions) {
      // The records of version 1 have their log index as their change number, so counting continues above it.
      this.changeNumber = this.tree.size === 0 ? 1 : index;
      if (this.tree.size > 0) this.history.raiseStart(0, 0, index);
    }
    this.version = Math.max(this.version, version);
  }

  /**
   * The cluster was restored or recovered at this log index. Clients may have kept numbers that the lost cluster issued
   * after this state, so the counters continue above them, and no earlier revision can be read or watched. Repeating it
   * changes nothing.
   */
  restoredAt(index: number): void {
    this.restoredRevision = index;
    if (this.history.shared.read >= index) return;
    this.changeNumber = Math.max(this.changeNumber + 1, index);
    this.version = Math.max(this.version, since.transactions);
    this.sequence = Math.max(this.sequence, index);
    this.clock.hasJumped = this.version >= since.elapsedClock;
    this.history.compact(index);
    this.history.raiseStart(index, index + 1, this.changeNumber);
  }

  /**
   * The next sequence number. It follows the cluster time, which never goes back, so a restore cannot repeat numbers.
   */
  nextSequence(clusterTime: number): number {
    this.sequence = Math.max(this.sequence + 1, Math.floor(clusterTime * 1_000));
    return this.sequence;
  }

  /** Returns the previous record. */
  put(given: string, text: string, version: number, lease = ''): KvRecord | undefined {
    const number = this.#nextNumber();
    // Reuse the tree's string for the key, so that the history does not keep a copy per change.
    return this.tree.update(given, (previous, key) => {
      const record = this.isUpgraded
        ? recordOf(key, text, version, lease, number, previous?.created ?? number, (previous?.writes ?? 0) + 1)
        : plainRecord(key, text, version);
      this.#pending.push({ key, version, number, record, previous });
      this.#replace(key, previous, record);
      return record;
    });
  }

  /** Returns the previous record. */
  delete(key: string, version: number): KvRecord | undefined {
    const previous = this.tree.delete(key);
    if (previous === undefined) return undefined;
    this.#pending.push({ key, version, number: this.#nextNumber(), record: undefined, previous });
    this.#replace(key, previous, undefined);
    return previous;
  }

  /** Adds a lease that `rollBack` removes again. */
  grant(lease: NewLease, clusterTime: number): void {
    this.leases.start(lease, clusterTime);
    this.#pendingLeases.push(lease.id);
  }

  /** Removes a lease that is due, and commits. Returns the number of its keys. */
  expire(id: string, version: number): number {
    // Sort the keys, so that all members delete them in the same order. A member that has loaded a snapshot lists them
    // differently.
    const keys = this.leases.keysOf(id).sort();
    this.revoke(id, version, keys);
    return keys.length;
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

  get pendingChanges(): number {
    return this.#pending.length;
  }

  /** Makes the pending changes visible to leases, the history and watches, under one change number. */
  commit(): void {
    const changes = this.#pending.length > 1 ? merged(this.#pending) : this.#pending;
    this.#pending = [];
    if (changes.length > 0) this.changeNumber = this.#nextNumber();
    for (const change of changes) {
      const { key, record, previous } = change;
      if (previous?.lease) this.leases.detach(previous.lease, key);
      if (record?.lease) this.leases.attach(record.lease, key);
      this.history.add(change);
      this.#observer.committed(change);
    }
    // Drop leases only after all changes are indexed, because a later change may attach another key to the same lease.
    for (const { previous } of changes) if (previous?.lease) this.leases.dropIfUnused(previous.lease);
    if (this.#pendingLeases.length === 0) return;
    for (const id of this.#pendingLeases.splice(0)) this.leases.dropIfUnused(id);
  }

  rollBack(): void {
    this.undoChanges(0);
    for (const id of this.#pendingLeases.splice(0)) this.leases.delete(id);
  }

  /** Undoes the pending changes of keys, except the first `kept` ones. */
  undoChanges(kept: number): void {
    for (const { key, record, previous } of this.#pending.splice(kept).reverse()) {
      this.#replace(key, record, previous);
      if (previous === undefined) this.tree.delete(key);
      else this.tree.set(key, previous);
    }
  }

  #replace(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    if (asciiLength(key) >= 0) {
      if (record === undefined) this.byBytes.delete(byteKey(key));
      else this.byBytes.set(byteKey(key), record);
    }
    this.#observer.replaced(key, previous, record);
  }

  #nextNumber(): number {
    return this.isUpgraded ? this.changeNumber + 1 : 0;
  }
}

/**
 * Merges a command's repeated changes of a key into one change, so that a key never has two values at the same version.
 */
function merged(changes: Change[]): Change[] {
  // Fast path: strictly ascending keys have no duplicates. This matters after a large range deletion.
  if (changes.every(({ key }, i) => i === 0 || changes[i - 1]!.key < key)) return changes;
  const byKey = new Map<string, Change>();
  for (const change of changes) {
    const first = byKey.get(change.key);
    byKey.set(change.key, first === undefined ? change : { ...change, previous: first.previous });
  }
  return [...byKey.values()].filter(({ record, previous }) => record !== undefined || previous !== undefined);
}
