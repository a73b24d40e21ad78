import { crc32 } from 'node:zlib';
import type { Moment } from '../engine/lease-times.js';
import type { QuotaParts } from '../quota.js';
import { currentRules, type Rules } from '../rules.js';
import type { KvRecord } from '../store/record.js';
import type { Store } from '../store/store.js';
import { portableOf } from '../store/value.js';
import { since } from '../versions.js';
import { sortingByteOrder } from './byte-order.js';
import { version3Jobs } from './jobs.js';
import { Version3Quota } from './quota.js';
import { version4Jobs } from './version-4-jobs.js';
import { version5Jobs } from './version-5-jobs.js';
import { version6Jobs } from './version-6-jobs.js';
import { version8Jobs } from './version-8-jobs.js';

const leasesPerWake = 1_000;
const keysPerWake = 50_000;

export function rulesOf(version: number, parts: QuotaParts): Rules {
  if (version < 4) return earlierRules(parts);
  if (version >= since.keptIds) return currentRules(parts);
  return { ...currentRules(parts), jobs: [version4Jobs, version5Jobs, version6Jobs][version - 4] ?? version8Jobs };
}

/** The rules of application versions 1 to 3. They must never change. */
function earlierRules(parts: QuotaParts): Rules {
  const quota = new Version3Quota(parts);
  return {
    quota,
    replaced: (key, previous, record) => quota.replaced(key, previous, record),
    fingerprint: {
      value: 0,
      add({ key, record, previous }) {
        this.value = (this.value + checksumOf(key, record) - checksumOf(key, previous)) >>> 0;
      },
    },
    leaseKind: () => 'claim',
    jobs: version3Jobs,
    expireLeases,
    byteOrder: () => sortingByteOrder,
  };
}

function checksumOf(key: string, record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return crc32(portableOf(record.text), crc32(`${record.version}:${key.length}:${key}${record.lease}`));
}

function expireLeases(store: Store, { index, clusterTime }: Moment): void {
  for (let ended = 0, deleted = 0, last = 0; ; ended++) {
    const lease = store.leases.earliest('granted');
    if (lease === undefined || lease.deadline > clusterTime) return;
    // `@raft/core` delays a second wake-up for the same time. So leases with the same deadline expire in one wake-up,
    // unless they have too many keys.
    if (ended >= leasesPerWake && lease.deadline !== last) return;
    if (deleted >= keysPerWake && store.version >= 3) return;
    last = lease.deadline;
    deleted += store.expire(lease.id, index);
  }
}
