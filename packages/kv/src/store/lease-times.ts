import type { KvPrincipal } from '../access/types.js';
import { maxOperations } from '../checks/fields.js';
import type { KvLeaseStatus } from '../txn-types.js';
import type { Store } from './store.js';

/** The entry that is being applied. */
export interface Moment {
  readonly index: number;
  readonly clusterTime: number;
  readonly wallTime?: number | undefined;
  /** On whose behalf its command runs. Default: the command may do everything. */
  readonly principal?: KvPrincipal | undefined;
}

/** A wake-up ends about this many leases or keys, and leaves the rest to the next, so that it does not block the node. */
const leasesPerWake = 1_000;
const keysPerWake = 50_000;

/** Made from the log index, so it is never given out twice. */
export function newLeaseId({ leases }: Store, { index }: Moment, step = 0): string {
  let id = BigInt(index) * BigInt(maxOperations) + BigInt(step);
  // A client of etcd's protocol may have chosen it.
  while (leases.get(String(id)) !== undefined) id += 1n << 53n;
  return String(id);
}

export function statusOf({ leases }: Store, id: string, { clusterTime }: Moment): KvLeaseStatus | null {
  const lease = leases.live(id, clusterTime);
  if (lease === undefined) return null;
  const remainingMs = Math.min(lease.ttlMs, Math.ceil(lease.deadline - clusterTime));
  return { id, ttlMs: lease.ttlMs, remainingMs, keys: leases.countKeys(id) };
}

export function expireLeases(store: Store, { index, clusterTime }: Moment): void {
  for (let ended = 0, deleted = 0, last = 0; ; ended++) {
    const lease = store.leases.earliest;
    if (lease === undefined || lease.deadline > clusterTime) return;
    // Core delays a wake-up for an unchanged time, so leases with one deadline end together unless they have very many keys.
    if (ended >= leasesPerWake && lease.deadline !== last) return;
    if (deleted >= keysPerWake && store.level >= 3) return;
    last = lease.deadline;
    // Sorted, because the order of attachment is not in snapshots.
    const keys = store.leases.keysOf(lease.id).sort();
    store.revoke(lease.id, index, keys);
    deleted += keys.length;
  }
}
