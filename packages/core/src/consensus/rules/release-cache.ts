import type { RaftState } from '../state/raft-state.js';

/**
 * Bytes that stay in the cache although no follower is known to need them: after an election, a follower may be
 * slightly behind. A larger amount would outlive the young generation of the heap, and be freed only by a full garbage
 * collection.
 */
export const spareCacheBytes = 256 * 1024;

/**
 * Evicts the entries that are applied and that every responding follower has. A follower that returns later is served from the
 * disk.
 */
export function releaseCache({ log, leadership, writes, time, options }: RaftState, applied: number): void {
  if (log.cache.heldBytes <= spareCacheBytes) return;
  let index = Math.min(applied, writes.durableIndex);
  for (const { state, match, lastContact } of leadership?.progress.values() ?? []) {
    const isResponding = time.now - lastContact <= options.electionTimeoutMaxMs;
    if (isResponding && state !== 'snapshot') index = Math.min(index, match);
  }
  log.cache.evict(spareCacheBytes, Math.min(index, log.archivedTo));
  // The history reads from the cache, but one that hangs must not use up the memory for writes.
  log.cache.evict(Math.max(spareCacheBytes, options.logCacheBytes / 8), index);
}
