/**
 * A sliding window stores calls in two ways. A key whose name begins with a digit is one call, and expires with its
 * lease. The key `batches` holds any number of calls in at most 65 pairs `[ms, cost]`. Each pair leaves the window `ms`
 * before that key's lease expires.
 */

import { type GuardedMap, guardOf } from '../../access/guard.js';
import type { Moment } from '../../engine/lease-times.js';
import type { Program, Write } from '../../engine/operations.js';
import type { Store } from '../../store/store.js';
import type { KvRateResult, RateCommand } from './command.js';

/** The parts of the map that rate limits use. */
interface RateHost extends GuardedMap {
  readonly store: Store;
  readonly rules: { leaseKind(key: string): 'ttl' | 'claim' };
  run(program: Program, moment: Moment): unknown;
}

/** A group of calls: the cluster time at which they leave the window, and their total cost. */
type Batch = readonly [leavesAt: number, cost: number];

/**
 * The window is divided into this many equal intervals. Only calls in the same interval are merged into one batch, so a
 * call is counted for at most 1/64 of the window too long.
 */
const slices = 64;
/**
 * A call is stored as one key per unit of cost in two cases: its limit is at most this number; or its cost is, and the
 * window has calls of old data. Logs replay by this rule.
 */
const maxKeysPerCall = 16;
/** The most keys of a prefix that are read to compute `retryAfterMs`. */
const maxKeysRead = 256;

const batchText = String.raw`\[(0|[1-9]\d{0,15}),[1-9]\d{0,15}\]`;
const batchesText = new RegExp(String.raw`^\[${batchText}(,${batchText}){0,99}\]$`);

export function applyRate(map: RateHost, command: RateCommand, moment: Moment): KvRateResult {
  const { prefix, shared, limit, windowMs, cost } = command;
  const { store } = map;
  // Check permissions here: the window is read without the engine, and a denied call never reaches it.
  const guard = guardOf(map, moment.principal);
  guard?.prefix('write', prefix);
  for (const read of [prefix, shared]) guard?.prefix('read', read);
  const now = moment.clusterTime;
  const batches = batchesOf(store, `${prefix}batches`, now);
  const sharedKeys = countKeys(store, shared);
  const used = batches.reduce((sum, batch) => sum + batch[1], sharedKeys + countKeys(store, prefix));
  const excess = used - limit + Math.max(1, cost);
  if (excess > 0) {
    const leaving = [...batches, ...firstKeys(store, prefix, excess), ...firstKeys(store, shared, excess)];
    const retryAfterMs = Math.max(1, Math.min(windowMs, Math.ceil(timeOf(leaving, excess) - now)));
    return { allowed: false, remaining: Math.max(0, limit - used), retryAfterMs };
  }
  const expiry = { ttlMs: windowMs, kind: map.rules.leaseKind(prefix) };
  const asKeys = limit <= maxKeysPerCall || (sharedKeys > 0 && cost <= maxKeysPerCall) || cost === 0;
  const writes: Write[] = asKeys
    ? Array.from({ length: cost }, () => ({ op: 'append', prefix, value: '1', expiry }))
    : [{ op: 'put', key: `${prefix}batches`, value: textWith(batches, command, now), expiry }];
  map.run({ root: { op: 'branch', conditions: [], ifHeld: writes, otherwise: [] } }, moment);
  return { allowed: true, remaining: limit - used - cost, retryAfterMs: 0 };
}

/** Counts the keys that continue the prefix with a digit. `:` is the character after `9`. */
function countKeys({ tree }: Store, prefix: string): number {
  const view = tree.peek();
  const start = `${prefix}0`;
  const end = `${prefix}:`;
  return view.rank((key) => key < end) - view.rank((key) => key < start);
}

function firstKeys({ tree, leases }: Store, prefix: string, count: number): Batch[] {
  const batches: Batch[] = [];
  for (const [key, { lease }] of tree.peek().entries(`${prefix}0`)) {
    if (key >= `${prefix}:` || batches.length >= Math.min(count, maxKeysRead)) break;
    batches.push([Math.min(leases.deadlineOf(leases.get(lease)), Number.MAX_SAFE_INTEGER), 1]);
  }
  return batches;
}

/** The time by which calls with a total of `cost` will have left the window; infinity if there are not that many. */
function timeOf(batches: Batch[], cost: number): number {
  let left = 0;
  for (const batch of batches.sort((a, b) => a[0] - b[0])) {
    left += batch[1];
    if (left >= cost) return batch[0];
  }
  return Infinity;
}

/**
 * The batches that are still in the window, oldest first. Anyone can write the key, so an invalid value counts as
 * empty.
 */
function batchesOf({ tree, leases }: Store, key: string, now: number): Batch[] {
  const record = tree.peek().get(key);
  const deadline = leases.deadlineOf(record && leases.get(record.lease));
  if (deadline === Number.POSITIVE_INFINITY || !batchesText.test(record!.text)) return [];
  const batches = (JSON.parse(record!.text) as Batch[]).map(([ms, cost]): Batch => [deadline - ms, cost]);
  return batches.filter(([leavesAt]) => leavesAt > now);
}

/** The value of the key `batches` with the new call. */
function textWith(earlier: readonly Batch[], { windowMs, cost }: RateCommand, now: number): string {
  // The new call leaves the window exactly when the key's new lease expires. The stored times are relative to this.
  const deadline = Math.ceil(now + windowMs);
  const batches: Batch[] = [...earlier, [deadline, cost]];
  const sliceOf = (i: number): number => Math.floor((batches[i]![0] * slices) / windowMs);
  for (let i = batches.length - 1; i > 0; i--) {
    const older = batches[i - 1]!;
    const newer = batches[i]!;
    if (older[0] === newer[0] || (batches.length > slices + 1 && sliceOf(i - 1) === sliceOf(i))) {
      batches.splice(i - 1, 2, [newer[0], older[1] + newer[1]]);
    }
  }
  return JSON.stringify(batches.map(([leavesAt, sum]) => [Math.max(0, deadline - leavesAt), sum]));
}
