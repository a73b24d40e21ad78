// biome-ignore-all lint/complexity/noArguments: a surplus argument is rejected, and must not appear in the signatures.
import type { CallOptions } from '@raft/core';
import type { KvCondition } from '@raft/kv';
import { type Kv, prefixOf } from './keys.js';
import { checkInteger, checkKv } from './options.js';
import { rules } from './rules.js';

export interface RateLimitOptions extends CallOptions {
  /** The most calls that are allowed within any `windowMs`. */
  readonly limit: number;
  readonly windowMs: number;
}

export interface RateLimitResult {
  readonly allowed: boolean;
  /** How many more calls would be allowed now. */
  readonly remaining: number;
  /** If not allowed, the milliseconds until the oldest counted call leaves the window; otherwise 0. */
  readonly retryAfterMs: number;
}

/** Earlier releases append their calls directly to the prefix of the name, so those keys continue with a digit. */
const digits = [...'0123456789'];

/**
 * Counts one call against a sliding window that all processes share. Calls with another `limit` or `windowMs` have their own
 * count. Each allowed call is a key until it leaves the window.
 */
export async function rateLimit(kv: Kv, name: string, options: RateLimitOptions): Promise<RateLimitResult> {
  checkKv(kv);
  const { limit, windowMs, ...call } = rules.rateLimit.required(options, arguments[3]);
  checkInteger('limit', limit, 1);
  checkInteger('windowMs', windowMs, 1);
  // All keys stay under the name's prefix, where processes of earlier releases count them. The calls of those processes do
  // not say which limit they belong to, so they count towards each.
  const all = prefixOf('rate', name);
  const labelled = `${all}limit-`;
  const own = `${labelled}${limit}-per-${windowMs}ms/`;
  const counts = [count(all), count(labelled), count(own)] as const;
  const then = [{ type: 'append', prefix: own, value: 1, ttlMs: windowMs }, ...counts] as const;
  const otherwise = [{ type: 'timeToLive', prefix: all }, { type: 'timeToLive', prefix: own }, ...counts] as const;
  const startedAt = kv.clock.now();

  // The first condition suffices while the name has one limit. A condition cannot add counts, so later ones bound each part.
  let conditions: KvCondition<never>[] = [{ prefix: all, op: '<', count: limit }];
  let parts: string[] = [];
  for (let limits = call; ; limits = remainderOf(call, kv.clock.now() - startedAt)) {
    const taken = await kv.txn({ if: conditions, then, else: [...otherwise, ...parts.map(count)] }, limits);
    if (taken.ok) {
      const [, total, withLabel, counted] = taken.results;
      return { allowed: true, remaining: limit - counted - (total - withLabel), retryAfterMs: 0 };
    }
    const [oldestOfAll, oldest, total, withLabel, counted, ...sizes] = taken.results;
    const unlabelled = total - withLabel;
    if (counted + unlabelled >= limit) {
      const leaving = unlabelled > 0 ? [oldestOfAll, oldest] : [oldest];
      const times = leaving.flatMap((lease) => lease?.remainingMs ?? []);
      return { allowed: false, remaining: 0, retryAfterMs: times.length > 0 ? Math.min(...times) : 1 };
    }
    parts = digits.map((digit) => all + digit);
    const known = sizes.reduce((sum, size) => sum + size, 0);
    conditions = [
      ...parts.map((prefix, i) => ({ prefix, op: '<=', count: sizes[i] ?? 0 }) as const),
      { prefix: own, op: '<', count: limit - known },
    ];
  }
}

function count(prefix: string): { readonly type: 'count'; readonly prefix: string } {
  return { type: 'count', prefix };
}

function remainderOf(call: CallOptions, elapsedMs: number): CallOptions {
  return call.timeoutMs === undefined
    ? call
    : { ...call, timeoutMs: Math.max(1, Math.ceil(call.timeoutMs - elapsedMs)) };
}
