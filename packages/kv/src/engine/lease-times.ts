import type { StatePrincipal } from '@raft/core';
import { maxOperations } from '../checks/fields.js';
import type { Store } from '../store/store.js';
import type { KvLeaseStatus } from '../txn-types.js';

/** The entry that is being applied. */
export interface Moment {
  readonly index: number;
  readonly clusterTime: number;
  readonly wallTime?: number | undefined;
  /** On whose behalf its command runs. Default: the command may do everything. */
  readonly principal?: StatePrincipal | undefined;
}

/**
 * A wake-up ends about this many leases and keys, and leaves the rest to the next, so that it does not block the node.
 */
const workPerWake = 4_000;

/** Derives a lease id from the log index, so that no id is used twice. */
export function newLeaseId({ leases }: Store, { index }: Moment, step = 0): string {
  let id = BigInt(index) * BigInt(maxOperations) + BigInt(step);
  // Skip ids that are taken: etcd clients can choose their own.
  while (leases.get(String(id)) !== undefined) id += 1n << 53n;
  return String(id);
}

export function statusOf({ leases }: Store, id: string, { clusterTime }: Moment): KvLeaseStatus | null {
  const lease = leases.live(id, clusterTime);
  if (lease === undefined) return null;
  const remainingMs = Math.min(lease.ttlMs, Math.ceil(leases.deadlineOf(lease) - clusterTime));
  return { id, ttlMs: lease.ttlMs, remainingMs, keys: leases.countKeys(id) };
}

/**
 * Ends some of the leases that are due. Key TTLs, the oldest other leases and the newest each get a share of the work,
 * so the lease of a lock does not wait behind a backlog of any kind.
 */
export function expireLeases(store: Store, { index, clusterTime }: Moment): void {
  const { leases } = store;
  const orders = [() => leases.earliest('granted'), () => leases.latestDue(clusterTime), () => leases.earliest('ttl')];
  for (const next of orders) {
    for (let work = 0; work < workPerWake; ) {
      const lease = next();
      if (leases.deadlineOf(lease) > clusterTime) break;
      work += 1 + store.expire(lease!.id, index);
    }
  }
}
