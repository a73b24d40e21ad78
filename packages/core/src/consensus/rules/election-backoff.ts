import type { RaftState } from '../state/raft-state.js';

/** One split vote is ordinary, so this many elections in a row have the usual timeout. */
const ordinaryElections = 2;

/** Counts the current term as an election. Call it for a peer's vote or vote request, so that a node that is alone counts none. */
export function countElection(replica: RaftState): void {
  const { elections, term, leader } = replica;
  if (leader === null && elections.term !== term) replica.elections = { term, count: elections.count + 1 };
}

/**
 * Restarts the election timeout after this node has voted, and lengthens it while elections keep failing. For example,
 * a voter whose sync takes 1.9 s keeps a leader in office, but its vote nearly always misses a timeout of 1 to 2 s.
 */
export function awaitElection(replica: RaftState): void {
  const { elections, options, time } = replica;
  replica.resetElectionDeadline();
  const most = (2 * options.diskStallTimeoutMs) / options.electionTimeoutMinMs;
  const extraTimeouts = Math.min(Math.max(0, elections.count - ordinaryElections), most);
  replica.electionDeadline += extraTimeouts * (replica.electionDeadline - time.now);
}
