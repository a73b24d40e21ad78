import type { Lease } from '../store/leases.js';
import { namespaceLength } from './layout.js';
import { isClaimKey } from './queue/layout.js';

/** Whether the key holds or waits for a lock, a permit, an election or a job, which a restore frees. */
export function isHolderKey(key: string, { id, kind }: Lease): boolean {
  // Before application version 4, every key with `ttlMs` has a lease of the kind `claim`, so the kind is not enough.
  if (kind !== 'granted') return kind === 'claim' && isClaimKey(key);
  // The locks and elections of etcd's protocol have the key `NAME/LEASE`, with the id in hexadecimal.
  return namespaceLength(key) >= 0 || key.endsWith(`/${BigInt(id).toString(16)}`);
}
