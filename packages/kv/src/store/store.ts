import { Tree } from '../tree/tree.js';
import { type Change, History } from './history.js';
import { type Lease, Leases } from './leases.js';
import { type KvRecord, plainRecord, recordOf } from './record.js';

/**
 * The replicated state: keys, leases and recent changes. A command writes with `put` and `delete`, which later reads see, and ends
 * with `commit` or `rollBack`.
 */
export class Store {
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
    return this.changeNumber > 0;
  }

  /** The records of version 1 have their log index as their change number, so counting continues above it. */
  upgrade(index: number): void {
    if (this.isUpgraded) return;
    this.changeNumber = this.tree.size === 0 ? 1 : index;
    if (this.tree.size > 0) this.history.raiseStart(0, 0, index);
  }

  /**
   * The cluster was restored or recovered at this log index. Clients may have kept numbers that the lost cluster gave out after this
   * state, so the counters continue above them, and no earlier revision can be read or watched. Repeating it changes nothing.
   */
  restoredAt(index: number): void {
    this.restoredRevision = index;
    if (this.history.start.read >= index) return;
    this.changeNumber = Math.max(this.changeNumber + 1, index);
    this.sequence = Math.max(this.sequence, index);
    this.history.compact(index);
    this.history.raiseStart(index, index + 1, this.changeNumber);
  }

  /** Returns the previous record. */
  put(key: string, text: string, version: number, lease = ''): KvRecord | undefined {
    const number = this.#nextNumber;
    this.tree.update(key, (previous) => {
      const record = this.isUpgraded
        ? recordOf(key, text, version, lease, number, previous?.created ?? number, (previous?.writes ?? 0) + 1)
        : plainRecord(key, text, version);
      this.#pending.push({ key, version, number, record, previous });
      return record;
    });
    return this.#pending.at(-1)!.previous;
  }

  /** Returns the previous record. */
  delete(key: string, version: number): KvRecord | undefined {
    const previous = this.tree.delete(key);
    if (previous !== undefined)
      this.#pending.push({ key, version, number: this.#nextNumber, record: undefined, previous });
    return previous;
  }

  /** Adds a lease that `rollBack` removes again. */
  grant(lease: Lease): void {
    this.leases.set(lease);
    this.#pendingLeases.push(lease);
  }

  /** Removes a lease and its keys, in the given order, and commits. Returns the number of keys. */
  revoke(id: string, version: number, keys = this.leases.keysOf(id)): number {
    for (const key of keys) this.delete(key, version);
    this.leases.delete(id);
    this.commit();
    return keys.length;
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
    for (const { key, previous } of this.#pending.splice(0).reverse()) {
      if (previous === undefined) this.tree.delete(key);
      else this.tree.set(key, previous);
    }
    for (const { id } of this.#pendingLeases.splice(0)) this.leases.delete(id);
  }

  get #nextNumber(): number {
    return this.isUpgraded ? this.changeNumber + 1 : 0;
  }
}

/** One change per key, so that a version never stands for two values. */
function merged(changes: readonly Change[]): Change[] {
  const byKey = new Map<string, Change>();
  for (const change of changes) {
    const first = byKey.get(change.key);
    byKey.set(change.key, first === undefined ? change : { ...change, previous: first.previous });
  }
  return [...byKey.values()].filter(({ record, previous }) => record !== undefined || previous !== undefined);
}
