import type { SnapshotMetadata } from '@raft/base';
import { restoredIndexOf } from '../../log/origin.js';
import type { RaftState } from '../state/raft-state.js';
import { commitTo } from './commit.js';
import { replaceLog } from './install-snapshot.js';

/*
 * The lost cluster has given out log indexes beyond the backup's, and clients keep them as revisions and versions. So the only voter
 * of a restored or recovered cluster applies the inherited log, and replaces it by a snapshot at a much higher index, before it
 * first campaigns. Every later member starts from that snapshot or a newer one, and no log ever has a gap.
 */

/** The log index that this node must still skip ahead to; 0 if none. */
export function pendingJump({ log, id }: RaftState): number {
  const { origin, members } = log.configuration;
  // If entries follow the new cluster's first configuration, an older release has started it without a jump.
  if (log.configurationIndex !== log.lastIndex || members.length !== 1 || members[0]!.id !== id) return 0;
  const index = restoredIndexOf(origin);
  return index > log.lastIndex && log.termAt(log.lastIndex - 1) !== log.lastTerm ? index : 0;
}

/** Whether the jump is pending, or the state machine has not got its snapshot yet. */
export function isJumping(replica: RaftState): boolean {
  const { installing } = replica;
  if (installing === null) return pendingJump(replica) > 0;
  return installing.index === restoredIndexOf(installing.configuration.origin) && replica.isVoter(replica.id);
}

/**
 * Commits the whole log that a restored or recovered node took over from the lost cluster. The operator has chosen this
 * log, so no quorum is needed.
 */
export function commitInherited(replica: RaftState): void {
  if (pendingJump(replica) > 0) commitTo(replica, replica.log.lastIndex);
}

/**
 * Replaces the lost cluster's log by `snapshot`, which holds its final state at the index `pendingJump`, and makes the
 * election due at once.
 */
export function jump(replica: RaftState, snapshot: SnapshotMetadata): void {
  replaceLog(replica, snapshot);
  replica.electionDeadline = replica.time.now;
}
