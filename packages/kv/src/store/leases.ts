import { flatKey } from '../tree/flat-key.js';
import { Tree } from '../tree/tree.js';
import type { TreeView } from '../tree/view.js';
import type { ElapsedClock } from './elapsed-clock.js';

export interface Lease {
  /** A decimal integer of up to 64 bits. */
  readonly id: string;
  readonly ttlMs: number;
  /** When the lease expires: in elapsed time for the kind `ttl`, and otherwise in cluster time. */
  readonly deadline: number;
  readonly kind: LeaseKind;
  /**
   * The user that granted the lease, if that user was restricted to some keys. Empty for any other caller while
   * authentication was enabled.
   */
  readonly owner?: string;
}

/**
 * A client creates a `granted` lease. The map creates the other kinds, and removes them with their last key. `ttl`
 * implements a key's `ttlMs`, and counts downtime. `claim` is for a worker's keys, and ignores downtime, so that an
 * outage does not take jobs from their workers.
 */
export type LeaseKind = 'granted' | 'claim' | 'ttl';

export type NewLease = Pick<Lease, 'id' | 'ttlMs' | 'kind'> & { readonly owner?: string | undefined };

const timeKey = (time: number): string => String(time).padStart(17, '0');
const deadlineKey = ({ deadline, id }: Lease): string => flatKey(timeKey(deadline), id);

/** The leases, by id and by deadline, and the keys of each. */
export class Leases {
  readonly #byId = new Tree<Lease>();
  readonly #byClusterTime = new Tree<Lease>();
  readonly #byElapsedTime = new Tree<Lease>();
  /**
   * The keys attached to each lease, by lease id. Most leases have one key, which is stored without a `Set` to save
   * memory.
   */
  readonly #keys = new Map<string, string | Set<string>>();
  readonly #clock: ElapsedClock;
  /** The number of leases of the kind `granted`. */
  granted = 0;

  constructor(clock: ElapsedClock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#byId.size;
  }

  /** The cluster time at which the next lease ends. */
  get nextDeadline(): number {
    return Math.min(this.deadlineOf(this.earliest('granted')), this.deadlineOf(this.earliest('ttl')));
  }

  /** The first lease to end, of those that use the same clock as `kind`. */
  earliest(kind: LeaseKind): Lease | undefined {
    return this.#byDeadline(kind).peek().first()?.[1];
  }

  /** The last lease that has ended by this time, of those that use the cluster time. */
  latestDue(clusterTime: number): Lease | undefined {
    return this.#byClusterTime
      .peek()
      .entriesBefore(timeKey(Math.floor(clusterTime) + 1))
      .next().value?.[1];
  }

  /** The cluster time at which a lease ends; infinity for none. */
  deadlineOf(lease: Lease | undefined): number {
    if (lease === undefined) return Number.POSITIVE_INFINITY;
    return lease.kind === 'ttl' ? lease.deadline - this.#clock.offsetMs : lease.deadline;
  }

  /** Adds or renews a lease. Its deadline is rounded up, so that it never ends early. */
  start({ id, ttlMs, kind, owner }: NewLease, clusterTime: number): void {
    const deadline = Math.ceil((kind === 'ttl' ? this.#clock.startDelay(clusterTime) : clusterTime) + ttlMs);
    this.set(owner === undefined ? { id, ttlMs, deadline, kind } : { id, ttlMs, deadline, kind, owner });
  }

  /** Makes every lease due that has a key which `isHeld` selects. The next wake-up removes them. */
  endThoseOf(isHeld: (key: string, lease: Lease) => boolean): void {
    for (const [id, lease] of this.view().entries()) {
      if (this.keysOf(id).some((key) => isHeld(key, lease))) this.set({ ...lease, deadline: 0 });
    }
  }

  view(): TreeView<Lease> {
    return this.#byId.view();
  }

  peek(): TreeView<Lease> {
    return this.#byId.peek();
  }

  get(id: string): Lease | undefined {
    return this.#byId.get(id);
  }

  /** Like `get`, but undefined for a lease that has expired and is not removed yet. */
  live(id: string, clusterTime: number): Lease | undefined {
    const lease = this.get(id);
    return this.deadlineOf(lease) > clusterTime ? lease : undefined;
  }

  /** Adds a lease, or replaces the one with its id. */
  set(lease: Lease): void {
    const previous = this.#byId.set(lease.id, lease);
    if (previous !== undefined) this.#byDeadline(previous.kind).delete(deadlineKey(previous));
    else if (lease.kind === 'granted') this.granted++;
    this.#byDeadline(lease.kind).set(deadlineKey(lease), lease);
  }

  delete(id: string): void {
    const lease = this.#byId.delete(id);
    if (lease === undefined) return;
    if (lease.kind === 'granted') this.granted--;
    this.#byDeadline(lease.kind).delete(deadlineKey(lease));
  }

  /** The keys of a lease. Their order differs between members, so sort them before it can affect a result. */
  keysOf(id: string): string[] {
    const keys = this.#keys.get(id) ?? [];
    return typeof keys === 'string' ? [keys] : [...keys];
  }

  countKeys(id: string): number {
    const keys = this.#keys.get(id);
    return typeof keys === 'string' ? 1 : (keys?.size ?? 0);
  }

  attach(id: string, key: string): void {
    const keys = this.#keys.get(id);
    if (keys === undefined) this.#keys.set(id, key);
    else if (typeof keys === 'string') this.#keys.set(id, new Set([keys, key]));
    else keys.add(key);
  }

  detach(id: string, key: string): void {
    const keys = this.#keys.get(id);
    if (keys instanceof Set && keys.size > 1) keys.delete(key);
    else this.#keys.delete(id);
  }

  /**
   * Removes a lease that has no keys, if the map created it for a TTL or a claim. A lease that a client has granted
   * stays.
   */
  dropIfUnused(id: string): void {
    if (!this.#keys.has(id) && this.get(id)?.kind !== 'granted') this.delete(id);
  }

  #byDeadline(kind: LeaseKind): Tree<Lease> {
    return kind === 'ttl' ? this.#byElapsedTime : this.#byClusterTime;
  }
}
