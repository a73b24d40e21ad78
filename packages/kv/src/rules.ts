import { crc32 } from 'node:zlib';
import { IndexedByteOrder } from './engine/byte-order.js';
import { expireLeases, type Moment } from './engine/lease-times.js';
import type { ByteOrder } from './engine/scan.js';
import { MapQuota, type Quota, type QuotaParts } from './quota.js';
import { isClaimKey } from './recipes/queue/layout.js';
import type { Change } from './store/change.js';
import type { KvRecord } from './store/record.js';
import type { Store } from './store/store.js';

export const latestVersion = 4;

/** What differs between application versions. `compat/` has the earlier rules, by which released entries replay. */
export interface Rules {
  readonly quota: Quota;
  /** Follows the store, for rules with an account of their own. */
  replaced?(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void;
  /** The hash of the state after a change. Members compare it to detect divergence. */
  fingerprint(before: number, change: Pick<Change, 'key' | 'version' | 'record' | 'previous'>): number;
  /** The kind of lease for a key's `ttlMs`. */
  leaseKind(key: string): 'ttl' | 'claim';
  expireLeases(store: Store, moment: Moment): void;
  byteOrder(store: Store): ByteOrder;
}

export function currentRules(parts: QuotaParts): Rules {
  return { quota: new MapQuota(parts), fingerprint, leaseKind, expireLeases, byteOrder };
}

/** A hash of all changes in order. Snapshots carry it, so no record needs a checksum, and a restart computes none. */
const fingerprint: Rules['fingerprint'] = (before, { key, version, record }) =>
  crc32(record === undefined ? key : key + record.lease + record.text, (before + version + (key.length << 16)) >>> 0) |
  0;

const leaseKind: Rules['leaseKind'] = (key) => (isClaimKey(key) ? 'claim' : 'ttl');

const byteOrder: Rules['byteOrder'] = (store) => new IndexedByteOrder(store.byBytes.peek());
