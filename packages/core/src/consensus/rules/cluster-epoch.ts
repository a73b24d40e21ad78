import type { ConsensusMessage } from '@raft/base';
import type { RaftState } from '../state/raft-state.js';

/*
 * A cluster that was recovered or restored is a new cluster, although members of the old one may still be alive. Its
 * terms start far above theirs, in a new cluster epoch, so every message and entry says which of the two it belongs to.
 *
 * The first term of an epoch comes from the wall clock. Terms are fencing tokens, and must grow also when an older
 * backup is restored after a newer one: the older backup has no record of the terms used since, so only the clock can
 * give a higher one.
 */

/** Terms below this belong to a cluster that was never recovered or restored. */
const firstEpochTerms = 2 ** 32;
/**
 * After a restore or recovery, two terms belong to the same cluster epoch if they differ by less than this. A member
 * that has missed a million elections therefore looks like a node of another cluster, and must be replaced.
 */
const epochWidth = 2 ** 20;
/** The lowest term that comes from the clock. It is above the terms that the first release drew at random. */
const clockBase = 2 ** 50;
/** The start of 2020 in Unix milliseconds. Terms that are derived from the wall clock count from this date. */
const clockStart = 1_577_836_800_000;
/**
 * Terms per millisecond of the wall clock: faster than any cluster elects. Terms stay safe integers until the year
 * 2140.
 */
const termsPerMs = 2_048;
/** How far the log index jumps at a restore or recovery if the wall clock is too far behind to give a higher index. */
const indexesWithoutClock = 2 ** 32;

export function isSameEpoch(a: number, b: number): boolean {
  if (a < firstEpochTerms || b < firstEpochTerms) return a < firstEpochTerms && b < firstEpochTerms;
  return Math.abs(a - b) < epochWidth;
}

/** The first term of an epoch that begins at wall-clock time `wall`, after the epoch of `term`. */
export function nextEpochTerm(term: number, wall: number): number {
  return Math.max(term + 2 * epochWidth, clockBase + Math.max(0, Math.floor(wall - clockStart)) * termsPerMs);
}

/**
 * The log index at which the epoch that begins with `term` continues a log that ends at `lastIndex`. Like the term, it follows the
 * wall clock faster than any cluster appends entries, so it is above every index of the lost cluster and of earlier restores.
 */
export function epochIndex(term: number, lastIndex: number): number {
  const byClock = term - clockBase;
  return byClock > lastIndex + epochWidth ? byClock : lastIndex + indexesWithoutClock;
}

/** The wall-clock time from which `nextEpochTerm` always returns more than `term`. */
export function wallTimeAbove(term: number): number {
  return clockStart + Math.ceil((term + epochWidth / 64 - clockBase) / termsPerMs);
}

/** Whether the message comes from another cluster than the one whose log this node has. */
export function isFromOtherCluster({ hasCluster, term }: RaftState, message: ConsensusMessage): boolean {
  return hasCluster && !isSameEpoch(message.term, term);
}
