import type { VoteRequest } from '../../contracts/messages.js';
import { quorumContact } from '../rules/check-quorum.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * Votes by term, earlier vote and completeness of the log (§5.2, §5.4.1). Whoever asks is answered, member or not: this
 * node may not know the newest configuration (thesis 4.2.2). With a damaged log it votes for nobody.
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
  }
  const term = preVote && granted ? message.term : replica.term;
  replica.writes.afterHardState(from, { type: 'voteResponse', term, preVote, granted });
}

/** The term may have been heard of from somebody else, and a leader of an earlier one still rests on this node's promise. */
function doesVote(replica: RaftState, candidate: string, { transfer }: VoteRequest): boolean {
  return mayVote(replica, candidate) && (replica.vote === candidate || transfer || !isSticky(replica));
}

function mayVote(replica: RaftState, candidate: string): boolean {
  return replica.vote === candidate || (replica.vote === null && replica.leader === null);
}

/** A pre-vote says what would happen, and changes nothing (thesis 9.6). */
function wouldVote(replica: RaftState, candidate: string, { term }: VoteRequest): boolean {
  if (isSticky(replica)) return false;
  return term > replica.term || (term === replica.term && mayVote(replica, candidate));
}

/** Whether a leader is known to be alive: its followers, and itself, then disregard elections (thesis 4.2.3). */
export function isSticky(replica: RaftState): boolean {
  const { leadership, options, time } = replica;
  if (leadership === null) return time.now < replica.stickyUntil;
  return options.checkQuorum && time.now < quorumContact(replica, leadership) + options.leaderStickinessMs;
}
