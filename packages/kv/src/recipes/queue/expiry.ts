import type { ResultEntry } from './result-index.js';
import type { KvRetentionRule } from './types.js';

/**
 * When a finished job expires. That is always after `endedAt`, because watchers would not see a key that one entry
 * writes and deletes.
 */
export function expiryOf(
  { maxAgeMs, maxCount = Number.POSITIVE_INFINITY }: KvRetentionRule,
  endedAt: number,
  count: number,
): number {
  if (count > maxCount || maxAgeMs === 0) return endedAt + 1;
  if (maxAgeMs === undefined) return Number.POSITIVE_INFINITY;
  // Round the time up, so that many jobs expire together and one log entry deletes them all.
  const stepMs = Math.min(Math.ceil(maxAgeMs / 8), 60_000);
  return Math.ceil((endedAt + maxAgeMs) / stepMs) * stepMs;
}

/** When the custom id of a finished job expires. No count shortens that, because the job could then run twice. */
export function idExpiryOf(rule: KvRetentionRule | null, { at = 0, until }: Pick<ResultEntry, 'at' | 'until'>): number {
  return rule?.maxAgeMs === undefined ? until : expiryOf({ maxAgeMs: rule.maxAgeMs }, at, 0);
}
