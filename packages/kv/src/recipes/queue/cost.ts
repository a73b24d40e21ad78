/**
 * Computes how much of the quota a queue uses. A job's full cost includes everything that it may need later: a claim, a
 * count of attempts and a failure record. In application version 4, the full cost counts from the push. From version 5
 * a fixed amount is deferred, and counts only while the job uses it. The quota never rejects the deferred amount, so a
 * full map can claim, fail and retry its jobs.
 *
 * The results of commands depend on these numbers, so they must be equal in every release that has their version.
 */
import { keyOverheadOf, leaseOverheadBytes } from '../../quota.js';
import type { KvRecord } from '../../store/record.js';
import { sizeOfText, sizeOfValue } from '../../store/value.js';
import { type Meta, noMeta } from './records.js';

/** The bytes that a push reserves for an error message and for a worker's name. */
export const paidBytes = { error: 100, worker: 64 };

/** The heap overhead in the indexes, per item of each kind. */
const indexBytes = { queue: 5_000, job: 250, name: 100, waiter: 200, result: 330, schedule: 300 };
/** The heap that a job's `Meta` takes once it is parsed, excluding its texts. */
const parsedMetaBytes = 120;
/** The maximum length of the JSON of each kind of record, excluding names and error messages. */
const jsonBytes = { attempts: 16, claim: 13, meta: 350, backoff: 130, queueKey: 120, window: 2_400 };

/** What any key of a job costs without its value. It is the same in every directory, so moving a job costs nothing. */
export function keyCostOf(prefix: string): number {
  const key = `${prefix}attempts/0000000000000000`;
  return keyOverheadOf(key) + sizeOfText(key);
}

/** The bytes that the quota counts for a bookkeeping key, such as a job's `meta/ID` or `claims/ID`. */
export function sideCostOf(keyCost: number, record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return keyCost + Buffer.byteLength(record.text) + (record.lease === '' ? 0 : leaseOverheadBytes);
}

export function valueCostOf(keyCost: number, record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return keyCost + sizeOfValue(record.text) + (record.lease === '' ? 0 : leaseOverheadBytes);
}

interface JobSize {
  readonly folders: number;
  readonly sideBytes: number;
  readonly meta: Meta;
}

/** The room for a claim, a count of attempts and a failure record without its error. */
const deliveryCostOf = (keyCost: number): number =>
  3 * keyCost + jsonBytes.attempts + leaseOverheadBytes + jsonBytes.claim + paidBytes.worker + jsonBytes.meta;

/**
 * The bytes that a job may come to need besides its value: its index entries, options, claim and failure record. The
 * actual size of its bookkeeping keys (`sideBytes`) counts instead if it is larger, which happens only with a long
 * worker name or hand-edited keys.
 */
export function jobCostOf(keyCost: number, job: JobSize): number {
  if (job.folders === 0) return indexBytes.job + job.sideBytes;
  const { group, dedupeKey, error, backoff, id, schedule, trace } = job.meta;
  let options = backoff === undefined ? 0 : jsonBytes.backoff;
  // A caller-chosen id counts twice, because the claim repeats it.
  for (const name of [group, dedupeKey, id, id, schedule, trace]) if (name !== undefined) options += nameCostOf(name);
  return indexBytes.job + Math.max(deliveryCostOf(keyCost) + errorCostOf(error) + options, job.sideBytes);
}

/**
 * The bytes of `fullCost` that a push does not reserve, from version 5. A push still reserves about three quarters of
 * the size of a failed job with a short error. So if every job of a full map fails, the map exceeds its quota by about
 * a third.
 */
export function deferredCostOf(keyCost: number, fullCost: number): number {
  return Math.min(deliveryCostOf(keyCost) + paidBytes.error - advanceOf(keyCost), fullCost - indexBytes.job);
}

const advanceOf = (keyCost: number): number => Math.floor(1.25 * keyCost) + 170;

/** How many of the `deferred` bytes, which its push did not reserve, the job's claim and failure record take now. */
export function usedCostOf(keyCost: number, job: JobSize, deferred: number): number {
  if (job.folders === 0) return deferred;
  if (job.sideBytes === 0) return 0;
  const { group, dedupeKey, error, id, schedule, trace } = job.meta;
  let used = job.sideBytes - advanceOf(keyCost) + (job.meta === noMeta ? 0 : parsedMetaBytes);
  // Avoid counting bytes twice. The push has already reserved space for these names. An error takes memory both as JSON
  // and parsed, but `jobCostOf` already includes the extra size of a long error.
  // `metaOf` does not check `schedule`, so a hand-written one may be a number or a boolean.
  for (const name of [group, dedupeKey, id, schedule, trace]) {
    if (name !== undefined) used -= Buffer.byteLength(String(name));
  }
  if (error !== undefined) {
    used += 2 * sizeOfText(error) - Buffer.byteLength(error) - errorCostOf(error) + paidBytes.error;
  }
  return Math.max(0, Math.min(deferred, used));
}

/** A name counts three times: in the stored JSON, in its parsed form, and in the key of an index. */
function nameCostOf(name: string): number {
  return indexBytes.name + 3 * sizeOfText(JSON.stringify(name));
}

/** A long error counts twice: in the stored JSON and in its parsed form. */
function errorCostOf(error: string | undefined): number {
  const json = error === undefined ? '' : JSON.stringify(error);
  return Buffer.byteLength(json) <= paidBytes.error + 2 ? paidBytes.error : 2 * sizeOfText(json);
}

/** The bytes that a job's error message costs beyond the `paidBytes.error` that its push has reserved. */
export function longErrorCostOf({ folders, meta }: JobSize): number {
  return folders === 0 || meta.error === undefined ? 0 : errorCostOf(meta.error) - paidBytes.error;
}

/** The cost of an idle worker's key, including the lease that the key gets when the worker is woken. */
export const waiterCostOf = (keyCost: number, name: string): number =>
  keyCost + leaseOverheadBytes + indexBytes.waiter + 2 * sizeOfText(name);

export const scheduleIndexCostOf = (id: string): number => indexBytes.schedule + 2 * sizeOfText(id);

export const resultIndexBytes = indexBytes.result;

/**
 * The fixed cost of a queue: its indexes, and reserved room for the keys `settings`, `retention`, `failures` and
 * `window`.
 */
export function queueCostOf(keyCost: number, ownKeyBytes: number): number {
  const paid = 4 * keyCost + 4 * jsonBytes.queueKey + jsonBytes.window;
  return indexBytes.queue - jsonBytes.window + 2 * keyCost + Math.max(paid, ownKeyBytes);
}
