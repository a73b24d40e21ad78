import { Tree } from '../tree/tree.js';
import type { TreeView } from '../tree/view.js';

export interface Lease {
  /** A decimal integer of up to 64 bits. */
  readonly id: string;
  readonly ttlMs: number;
  /** The cluster time at which it ends. */
  readonly deadline: number;
  /** Made for a key's `ttlMs`: it ends with its last key. */
  readonly isImplicit: boolean;
  /** The user that granted it, if that was confined to some keys. */
  readonly owner?: string;
}

/** Rounded up, so that a lease never ends early. */
export function leaseOf(id: string, ttlMs: number, clusterTime: number, isImplicit: boolean, owner?: string): Lease {
  const lease = { id, ttlMs, deadline: Math.ceil(clusterTime + ttlMs), isImplicit };
  return owner === undefined ? lease : { ...lease, owner };
}

function deadlineKey({ deadline, id }: Lease): string {
  return [String(deadline).padStart(17, '0'), id].join(' ');
}

/** The leases, by id and by deadline, and the keys of each. */
export class Leases {
  readonly #byId = new Tree<Lease>();
  readonly #byDeadline = new Tree<Lease>();
  /** Most leases have one key, which is kept without a set. */
  readonly #keys = new Map<string, string | Set<string>>();
  /** Caches `earliest`; null while unknown. */
  #earliest: Lease | undefined | null = null;
  /** The number of leases that are not implicit. */
  granted = 0;

  get size(): number {
    return this.#byId.size;
  }

  get earliest(): Lease | undefined {
    if (this.#earliest === null) this.#earliest = this.#byDeadline.peek().entries().next().value?.[1];
    return this.#earliest as Lease | undefined;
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

  /** Undefined also for a lease that is past its deadline, and that the next wake-up removes. */
  live(id: string, clusterTime: number): Lease | undefined {
    const lease = this.get(id);
    return lease !== undefined && lease.deadline > clusterTime ? lease : undefined;
  }

  /** Adds a lease, or replaces the one with its id. */
  set(lease: Lease): void {
    const previous = this.#byId.set(lease.id, lease);
    if (previous !== undefined) this.#byDeadline.delete(deadlineKey(previous));
    else if (!lease.isImplicit) this.granted++;
    this.#byDeadline.set(deadlineKey(lease), lease);
    this.#earliest = null;
  }

  delete(id: string): void {
    const lease = this.#byId.delete(id);
    if (lease === undefined) return;
    if (!lease.isImplicit) this.granted--;
    this.#byDeadline.delete(deadlineKey(lease));
    this.#earliest = null;
  }

  /** In the order of their attachment, which differs between members. */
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

  /** Removes an implicit lease that has no keys. */
  dropIfUnused(id: string): void {
    if (!this.#keys.has(id) && this.get(id)?.isImplicit === true) this.delete(id);
  }
}
