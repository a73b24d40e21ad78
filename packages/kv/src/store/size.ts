import { namespaceLength, recipesPrefix } from '../recipes/layout.js';
import { type KvRecord, recordOverheadBytes } from './record.js';

/** What the heap needs for a lease, or for the entry of a key in its lease. */
export const leaseOverheadBytes = 250;

/** What the indexes of a queue need for a job, and for its options or its result. */
const jobOverheadBytes = 200;

/** The keys of recipes, apart from jobs and rate limits, of which there can be any number. The group is set for those of jobs. */
const recipeKey = /^(?!rate\/)(queue\/[^/]*\/(?:jobs|grouped|delayed|dead|meta|results)\/)?/;

/**
 * The size of the keys, as the quota counts it. Those of recipes are counted apart: they have a reserve above the quota, since a
 * program may need a lock, a cron tick or the claim of a job before it can delete anything.
 */
export class KeySizes {
  data = 0;
  recipes = 0;

  replace(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    const growth = sizeOf(record) - sizeOf(previous);
    const at = namespaceLength(key);
    const match = at < 0 ? null : recipeKey.exec(key.slice(at + recipesPrefix.length));
    if (match === null) this.data += growth;
    else if (match[1] === undefined) this.recipes += growth;
    else this.data += growth + jobOverheadBytes * (Number(record !== undefined) - Number(previous !== undefined));
  }
}

function sizeOf(record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return record.bytes + recordOverheadBytes + (record.lease === '' ? 0 : leaseOverheadBytes);
}
