// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.

import type { CallOptions } from '@raft/core';
import { readVersion, supports } from '@raft/kv/internal';
import { countWithKeys, maxCostInKeys } from '../compat/rate-limit-version-2.js';
import { type Kv, prefixOf } from '../keys.js';
import { checkKv, commandsWith } from '../options.js';
import { rules } from '../rules.js';
import { withSignal } from '../waiting.js';

export interface RateLimitOptions extends CallOptions {
  /** The most calls that are allowed within any `windowMs`. A call counts as its `cost`. */
  readonly limit: number;
  readonly windowMs: number;
  /** From 0 to `limit`. Default 1. With 0, nothing is counted, and `allowed` says whether anything remains. */
  readonly cost?: number;
  /** Default 2 000, because a request usually waits for the answer. */
  readonly timeoutMs?: number;
}

export interface RateLimitResult {
  readonly allowed: boolean;
  /** How many more calls with a cost of 1 would be allowed now. */
  readonly remaining: number;
  /** If not allowed, the milliseconds until enough counted calls have left the window for this one; otherwise 0. */
  readonly retryAfterMs: number;
}

const defaultTimeoutMs = 2_000;

/**
 * Counts one call against a sliding window that all processes share. Calls with another `limit` or `windowMs` have
 * their own count. A call that is not allowed counts nothing.
 *
 * @example
 * ```ts
 * import { rateLimit } from '@raft/coordination';
 *
 * const { allowed, retryAfterMs } = await rateLimit(kv, 'login:ada', { limit: 5, windowMs: 60_000 });
 * if (!allowed) console.log(`try again in ${retryAfterMs} ms`);
 * ```
 */
export async function rateLimit(kv: Kv, name: string, options: RateLimitOptions): Promise<RateLimitResult> {
  checkKv(kv);
  const { key: repeated } = Object(options);
  const honoured = String(name).includes(repeated) ? { key: repeated } : undefined;
  const { limit, windowMs, cost = 1, ...call } = rules.rateLimit.required(options, arguments[3], honoured);
  if (cost > limit) {
    throw rules.rateLimit.error(`is not valid: cost must be an integer from 0 to ${limit}, not ${cost}`);
  }
  // All keys stay under the name's prefix, where processes of earlier releases count them. The calls of those processes
  // do not say which limit they belong to, so they count towards each.
  const shared = prefixOf('rate', name);
  const counted = { shared, prefix: `${shared}limit-${limit}-per-${windowMs}ms/`, limit, windowMs, cost };
  const remainder = budgetOf(kv, call);
  const needsKeys = (): boolean => cost <= maxCostInKeys && !supports(kv, 'rateCommand');
  if (needsKeys()) await readVersion(kv, { ...remainder(), consistency: 'local' });
  if (needsKeys()) {
    const result = await countWithKeys(kv, counted, remainder);
    if (result !== null) return result;
  }
  return commandsWith(kv, 'countRate').countRate(counted, remainder());
}

/** Forgets the counted calls of a name, for all its limits, as after a successful login. */
rateLimit.reset = async function reset(kv: Kv, name: string, options?: CallOptions): Promise<void> {
  checkKv(kv);
  const prefix = prefixOf('rate', name);
  const { signal, timeoutMs } = rules.resetRateLimit.check(options, arguments[3]) ?? {};
  await kv.deleteAll({ prefix }, { ...withSignal(signal), timeoutMs: timeoutMs ?? defaultTimeoutMs });
};

/** Returns a function that gives each request the remainder of the call's timeout. */
function budgetOf({ clock }: Kv, call: CallOptions): () => CallOptions {
  const timeoutMs = call.timeoutMs ?? defaultTimeoutMs;
  const startedAt = clock.now();
  // A timeout that is not positive is passed on as it is, to be rejected.
  return () => ({
    ...call,
    timeoutMs: timeoutMs > 0 ? Math.max(1, Math.ceil(timeoutMs - (clock.now() - startedAt))) : timeoutMs,
  });
}
