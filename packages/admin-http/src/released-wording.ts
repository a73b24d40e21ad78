/**
 * What a member of 0.13.0 says only in words, and later ones say with a code. `tooling/test/matched-sentences.test.ts`
 * names the producer of each.
 */
import type { Stats } from '@raft/core';

/** Whether a member rejects writes, because a disk is nearly full. */
export function rejectsWrites(stats: Pick<Stats, 'rejectsWrites'>, why: string): boolean {
  return stats.rejectsWrites ?? why.includes('rejects writes');
}
