/** `rateLimit` while the cluster is at application version 2: each allowed call is as many keys as its cost. */
import type { CallOptions } from '@raft/core';
import type { KvCondition, KvRateCall, KvRateResult } from '@raft/kv';
import type { Kv } from '../keys.js';

/** The highest cost that can be stored as keys, given the limit on the steps of a transaction. */
export const maxCostInKeys = 500;

/** Earlier releases append their calls directly to the prefix of the name, so those keys continue with a digit. */
const digits = [...'0123456789'];

const count = (prefix: string) => ({ type: 'count', prefix }) as const;

/**
 * Counts a call with plain transactions. Returns null if the window has a `batches` key, which only version 3 can
 * count.
 */
export async function countWithKeys(
  kv: Kv,
  { shared, prefix, limit, windowMs, cost }: KvRateCall,
  remainder: () => CallOptions,
): Promise<KvRateResult | null> {
  const room = limit - Math.max(1, cost);
  const batches = `${prefix}batches`;
  const counts = [count(shared), count(`${shared}limit-`), count(prefix)] as const;
  const appends = Array.from({ length: cost }, () => ({ type: 'append', prefix, value: 1, ttlMs: windowMs }) as const);
  const otherwise = [
    count(batches),
    { type: 'timeToLive', prefix: shared },
    { type: 'timeToLive', prefix },
    ...counts,
  ] as const;

  // The first attempt counts all keys of the name, which is exact if the name is used with only one limit. Otherwise
  // the count is a sum over several prefixes. A condition cannot express a sum, so retries have one condition per
  // prefix.
  let conditions: KvCondition<never>[] = [{ prefix: shared, op: '<=', count: room }];
  let parts: string[] = [];
  for (;;) {
    const taken = await kv.txn(
      {
        if: [{ key: batches, exists: false }, ...conditions],
        then: [...counts, ...appends],
        else: [...otherwise, ...parts.map(count)],
      },
      remainder(),
    );
    if (taken.ok) {
      const [total, withLabel, counted] = taken.results;
      return { allowed: true, remaining: limit - cost - counted - (total - withLabel), retryAfterMs: 0 };
    }
    const [hasBatches, oldestOfAll, oldest, total, withLabel, counted, ...sizes] = taken.results;
    if (hasBatches > 0) return null;
    const unlabelled = total - withLabel;
    if (counted + unlabelled > room) {
      const leaving = unlabelled > 0 ? [oldestOfAll, oldest] : [oldest];
      const times = leaving.flatMap((lease) => lease?.remainingMs ?? []);
      const remaining = Math.max(0, limit - counted - unlabelled);
      return { allowed: false, remaining, retryAfterMs: times.length > 0 ? Math.min(...times) : 1 };
    }
    parts = digits.map((digit) => shared + digit);
    const known = sizes.reduce((sum, size) => sum + size, 0);
    conditions = [
      ...parts.map((part, i) => ({ prefix: part, op: '<=', count: sizes[i] ?? 0 }) as const),
      { prefix, op: '<=', count: room - known },
    ];
  }
}
