import { detached, type Holdings } from '@raft/base/internal';
import { keepWishKey } from '@raft/kv/internal';
import type { QueueApi } from './api.js';

const leastIntervalMs = 1_000;

/** When each recent wish of a node or connection is due again. Programs may create a queue object for every push. */
const dueTimes = new WeakMap<Holdings, Map<string, number>>();

/**
 * Tells the map the `keepResultsMs` of a queue object that is about to push. It is a key, and no field of the push,
 * because a cluster that is being upgraded would reject such a field. The key lasts for at least `keepMs`, and then
 * expires, so that an unused queue leaves nothing.
 */
export function wishToKeep({ kv, prefix }: QueueApi, keepMs: number | undefined): void {
  if (keepMs === undefined) return;
  const due = dueTimes.get(kv.holdings) ?? new Map<string, number>();
  const wish = `${keepMs} ${kv.prefix}${prefix}`;
  const now = kv.clock.now();
  if (now < (due.get(wish) ?? now)) return;
  for (const [other, at] of due) if (at <= now) due.delete(other);
  const intervalMs = Math.max(leastIntervalMs, Math.ceil(keepMs / 8));
  dueTimes.set(kv.holdings, due.set(wish, now + intervalMs));
  const key = prefix + keepWishKey;
  const write = { type: 'set', key, value: keepMs, ttlMs: keepMs + intervalMs } as const;
  // A shorter time must not replace that of another pusher, whose jobs could then run twice.
  const txn = { if: [{ key, op: '>', value: keepMs }], then: [], else: [write] } as const;
  // The push meets the same outage or full map, and reports it.
  detached(() => kv.commands.queueTxn(txn)).catch(() => due.delete(wish));
}
