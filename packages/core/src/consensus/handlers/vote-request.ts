import type { VoteRequest } from '@raft/base';
import { quorumContact } from '../rules/check-quorum.js';
import { backOff } from '../rules/election-backoff.js';
import { giveWay } from '../rules/peer-down.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * Decides by term, previous vote and how up to date the log is (§5.2, §5.4.1). Non-members get a response too, because
 * this node may not have the latest configuration (thesis 4.2.2). A node with an incomplete log grants no vote.
 */
export function handleVoteRequest(replica: RaftState, from: string, message: VoteRequest): void {
  if (replica.ignoresElectionsOf(from)) return;
  const { preVote, lastIndex, lastTerm } = message;
  const logIsComplete = replica.log.isUpToDate({ index: lastIndex, term: lastTerm });
  const votes = preVote ? wouldVote : doesVote;
  const granted = replica.log.isWhole && logIsComplete && votes(replica, from, message);
  if (granted && !preVote) {
    if (replica.vote !== from) replica.setHardState(replica.term, from);
    replica.resetElectionDeadline();
    backOff(replica);
  }
  if (granted && preVote) giveWay(replica, from);
  const term = preVote && granted ? message.term : replica.term;
  replica.writes.afterHardState(from, { type: 'voteResponse', term, preVote, granted });
}

/**
 * Whether to grant a real vote. A node that has recently heard from a leader refuses even within its current term: it
 * may have learned that term from a third node while the older leader's lease still holds.
 */
function doesVote(replica: RaftState, candidate: string, { transfer }: VoteRequest): boolean {
  return mayVote(replica, candidate) && (replica.vote === candidate || transfer || !isSticky(replica));
}

function mayVote(replica: RaftState, candidate: string): boolean {
  return replica.vote === candidate || (replica.vote === null && replica.leader === null);
}

/** A pre-vote predicts the vote and changes no state (thesis 9.6). */
function wouldVote(replica: RaftState, candidate: string, { term }: VoteRequest): boolean {
  if (isSticky(replica)) return false;
  return term > replica.term || (term === replica.term && mayVote(replica, candidate));
}

/** Whether a leader is known to be alive. The leader and its followers then ignore vote requests (thesis 4.2.3). */
export function isSticky(replica: RaftState): boolean {
  const { leadership, options, time } = replica;
  if (leadership === null) return time.now < replica.stickyUntil;
  return options.checkQuorum && time.now < quorumContact(replica, leadership) + options.leaderStickinessMs;
}
