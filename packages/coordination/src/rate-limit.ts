import type { CallOptions } from '@raft/core';
import { type Kv, prefixOf } from './keys.js';
import { checkInteger, checkOptions } from './options.js';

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

/** Counts one call against a sliding window that all processes share. Each allowed call is a key until it leaves the window. */
export async function rateLimit(kv: Kv, name: string, options: RateLimitOptions): Promise<RateLimitResult> {
  checkOptions(options, ['limit', 'windowMs', 'signal', 'timeoutMs']);
  const { limit, windowMs, ...call } = options;
  checkInteger('limit', limit, 1);
  checkInteger('windowMs', windowMs, 1);
  const prefix = prefixOf('rate', name);
  const taken = await kv.txn(
    {
      if: [{ prefix, op: '<', count: limit }],
      then: [
        { type: 'append', prefix, value: 1, ttlMs: windowMs },
        { type: 'count', prefix },
      ],
      else: [{ type: 'timeToLive', prefix }],
    },
    call,
  );
  if (taken.ok) return { allowed: true, remaining: limit - taken.results[1], retryAfterMs: 0 };
  return { allowed: false, remaining: 0, retryAfterMs: taken.results[0]?.remainingMs ?? 1 };
}
