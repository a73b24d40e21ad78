/**
 * A sliding window has two kinds of keys. A key that continues its prefix with a digit is one call, and ends with its lease. The key
 * `batches` holds any number of calls in at most 65 batches, each as `[ms, cost]`: it leaves the window `ms` before that key's lease ends.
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

/** Calls that leave the window together, at a cluster time. */
type Batch = readonly [leavesAt: number, cost: number];

/** Calls are merged only within one of these parts of the window, so none counts for more than that much too long. */
const slices = 64;
/** Earlier releases can only count keys. So up to this limit, and while they make calls, a cost is stored as that many keys. */
const maxKeysPerCall = 16;
/** To find when a call fits, no more keys of a prefix are read. */
const maxKeysRead = 256;

const batchText = String.raw`\[(0|[1-9]\d{0,15}),[1-9]\d{0,15}\]`;
const batchesText = new RegExp(String.raw`^\[${batchText}(,${batchText}){0,99}\]$`);

export function applyRate(map: RateHost, command: RateCommand, moment: Moment): KvRateResult {
  const { prefix, shared, limit, windowMs, cost } = command;
  const { store } = map;
  // The window is read without the engine, and its answer needs no write.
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

/** `:` follows the digits. */
function countKeys({ tree }: Store, prefix: string): number {
  const [view, start, end] = [tree.peek(), `${prefix}0`, `${prefix}:`];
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

/** When calls with this cost in all will have left; infinity if there are not that many. */
function timeOf(batches: Batch[], cost: number): number {
  let left = 0;
  for (const batch of batches.sort((a, b) => a[0] - b[0])) {
    left += batch[1];
    if (left >= cost) return batch[0];
  }
  return Infinity;
}

/** Those that are still in the window, oldest first. Anyone may write to the key, so another value counts as none. */
function batchesOf({ tree, leases }: Store, key: string, now: number): Batch[] {
  const record = tree.peek().get(key);
  const deadline = leases.deadlineOf(record && leases.get(record.lease));
  if (deadline === Number.POSITIVE_INFINITY || !batchesText.test(record!.text)) return [];
  const batches = (JSON.parse(record!.text) as Batch[]).map(([ms, cost]): Batch => [deadline - ms, cost]);
  return batches.filter(([leavesAt]) => leavesAt > now);
}

/** The value of the key `batches` with the new call. */
function textWith(earlier: readonly Batch[], { windowMs, cost }: RateCommand, now: number): string {
  // The same as the deadline of the key's new lease.
  const deadline = Math.ceil(now + windowMs);
  const batches: Batch[] = [...earlier, [deadline, cost]];
  const sliceOf = (i: number): number => Math.floor((batches[i]![0] * slices) / windowMs);
  for (let i = batches.length - 1; i > 0; i--) {
    const [older, newer] = [batches[i - 1]!, batches[i]!];
    if (older[0] === newer[0] || (batches.length > slices + 1 && sliceOf(i - 1) === sliceOf(i)))
      batches.splice(i - 1, 2, [newer[0], older[1] + newer[1]]);
  }
  return JSON.stringify(batches.map(([leavesAt, sum]) => [Math.max(0, deadline - leavesAt), sum]));
}
