import { EntryType } from '../../contracts/entry-block.js';
import { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { abandonReads } from './read-index.js';
import { appendOwn } from './replication.js';

/** Won an election: begins to lead with an entry of its own term (thesis 6.4). */
export function becomeLeader(replica: RaftState): void {
  const { log, time, options } = replica;
  replica.setRole('leader', 'won the election');
  replica.setLeader(replica.id);
  replica.campaign = null;
  const leadership = new Leadership(log.lastIndex + 1, time.now, log.clusterTime, options);
  leadership.track(replica.otherMembers(), log.lastIndex + 1, time.now, log.configurationIndex);
  replica.leadership = leadership;
  appendOwn(replica, leadership, [{ type: EntryType.noop, data: new Uint8Array(0) }]);
}

/** Stops leading without a new term. */
export function stepDown(replica: RaftState, reason: string): void {
  abandonReads(replica);
  replica.leadership = null;
  replica.setRole('follower', reason);
  replica.setLeader(null);
  replica.resetElectionDeadline();
}

/**
 * Follows: in `term`, when that is newer, and `leader`, when it is known. What was promised in the old term stays
 * promised; the election deadline moves only when a leader was heard (§5.2).
 */
export function becomeFollower(replica: RaftState, term: number, leader: string | null, reason: string): void {
  if (replica.leadership !== null) stepDown(replica, reason);
  if (replica.campaign !== null) {
    replica.campaign = null;
    replica.writes.withdrawCandidacy();
    replica.resetElectionDeadline();
  }
  if (term > replica.term) {
    replica.askedToCampaign = false;
    replica.setLeader(null);
    replica.setHardState(term, null);
  }
  replica.setRole('follower', reason);
  if (leader !== null) replica.setLeader(leader);
}
