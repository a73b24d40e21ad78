import { type KvRecord, recordOverheadBytes } from './record.js';

/** What the heap needs for a lease, or for the entry of a key in its lease. */
export const leaseOverheadBytes = 250;

/** The keys of recipes, apart from jobs and rate limits, of which there can be any number. */
const recipeKey = /^_coordination\/(?!rate\/|queue\/[^/]*\/jobs\/)/;

/**
 * The size of the keys, as the quota counts it. Those of recipes are counted apart: they have a reserve above the quota, since a
 * program may need a lock, a cron tick or the claim of a job before it can delete anything.
 */
export class KeySizes {
  data = 0;
  recipes = 0;

  replace(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    const growth = sizeOf(record) - sizeOf(previous);
    if (key.charCodeAt(0) === 0x5f && recipeKey.test(key)) this.recipes += growth;
    else this.data += growth;
  }
}

function sizeOf(record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return record.bytes + recordOverheadBytes + (record.lease === '' ? 0 : leaseOverheadBytes);
}
