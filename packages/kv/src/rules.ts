import { crc32 } from 'node:zlib';
import { IndexedByteOrder } from './engine/byte-order.js';
import { expireLeases, type Moment } from './engine/lease-times.js';
import type { ByteOrder } from './engine/scan.js';
import { MapQuota, type Quota, type QuotaParts } from './quota.js';
import { namespaceLength } from './recipes/layout.js';
import type { JobRules } from './recipes/queue/editor.js';
import { isClaimKey } from './recipes/queue/layout.js';
import { jobTransitions } from './recipes/queue/transitions.js';
import type { Change } from './store/change.js';
import type { Lease } from './store/leases.js';
import type { KvRecord } from './store/record.js';
import type { Store } from './store/store.js';

/** A hash of the state. Members compare it to detect divergence. */
export interface Fingerprint {
  value: number;
  add(change: Omit<Change, 'number'>): void;
}

/** The rules that differ between application versions. `legacy/` keeps the earlier rules, to replay old entries. */
export interface Rules {
  readonly quota: Quota;
  /** Called for each change of the store, for rules that do their own memory accounting. */
  replaced?(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void;
  readonly fingerprint: Fingerprint;
  readonly jobs: JobRules;
  /** The kind of lease for a key's `ttlMs`. */
  leaseKind(key: string): 'ttl' | 'claim';
  expireLeases(store: Store, moment: Moment): void;
  byteOrder(store: Store): ByteOrder;
}

export function currentRules(parts: QuotaParts): Rules {
  return {
    quota: new MapQuota(parts),
    fingerprint: new ChangesHash(),
    jobs: jobTransitions,
    leaseKind,
    expireLeases,
    byteOrder,
  };
}

/** Changes are buffered up to this length before they are hashed. The batching does not affect the hash. */
const maxUnhashedLength = 16 * 1024;

/** A hash of all changes in order. Snapshots carry it, so no record needs a checksum, and a restart computes none. */
class ChangesHash implements Fingerprint {
  #hash = 0;
  #unhashed = '';

  get value(): number {
    this.#flush();
    return this.#hash;
  }

  set value(hash: number) {
    this.#hash = hash >>> 0;
  }

  add({ key, version, record }: Omit<Change, 'number'>): void {
    this.#unhashed += record === undefined ? `${version}-${key}` : `${version}+${key}=${record.lease}${record.text}`;
    if (this.#unhashed.length > maxUnhashedLength) this.#flush();
  }

  #flush(): void {
    if (this.#unhashed !== '') this.#hash = crc32(this.#unhashed, this.#hash);
    this.#unhashed = '';
  }
}

const leaseKind: Rules['leaseKind'] = (key) => (isClaimKey(key) ? 'claim' : 'ttl');

const byteOrder: Rules['byteOrder'] = (store) => new IndexedByteOrder(store.byBytes.peek());

/** Whether the key holds or waits for a lock, a permit, an election or a job, which a restore frees. */
export function isHolderKey(key: string, { id, kind }: Lease): boolean {
  // Before application version 4, every key with `ttlMs` has a lease of the kind `claim`, so the kind is not enough.
  if (kind !== 'granted') return kind === 'claim' && isClaimKey(key);
  // The locks and elections of etcd's protocol have the key `NAME/LEASE`, with the id in hexadecimal.
  return namespaceLength(key) >= 0 || key.endsWith(`/${BigInt(id).toString(16)}`);
}
