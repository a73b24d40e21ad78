import { quorumValue } from '../state/quorum.js';
import type { Campaign, RaftState } from '../state/raft-state.js';

/** One split vote is ordinary, so this many elections in a row have the usual timeout. */
const ordinaryElections = 2;
/** Candidates that start within one sync of each other split the vote, so the back-off must span several syncs. */
const maxSyncs = 6;

/**
 * Counts the current term as an election, if a majority takes part: waiting longer cannot help a minority. Call it for a
 * peer's vote or vote request.
 */
export function countElection(replica: RaftState, peer: string): void {
  const { elections, term, leader, options, configuration } = replica;
  if (leader !== null || elections.term === term) return;
  const heard = [...new Set([...elections.heard, peer])];
  // With pre-vote, no election begins without a majority.
  const counts =
    options.preVote || quorumValue(configuration, (id) => Number(id === replica.id || heard.includes(id))) === 1;
  replica.elections = counts ? { count: elections.count + 1, term, heard: [] } : { ...elections, heard };
}

/**
 * Adds a random time to the election timeout, which grows while elections keep failing. For example, a voter whose sync
 * takes 1.9 s keeps a leader in office, but its vote nearly always misses a timeout of 1 to 2 s. Call it after this node
 * has voted or lost.
 */
export function backOff(replica: RaftState): void {
  const { elections, options } = replica;
  const failures = elections.count - ordinaryElections;
  if (failures <= 0) return;
  const mostMs = Math.min(2 * failures * options.electionTimeoutMaxMs, maxSyncs * options.diskStallTimeoutMs);
  postpone(replica, options.random() * mostMs);
}

/**
 * Gives a candidate that has just stored its vote the time of two such syncs more: its own, and then the voters'. At
 * 1.1 s each, no timeout of 1 to 2 s would be long enough.
 */
export function allowForSyncs(replica: RaftState, { votedAt = replica.time.now }: Campaign): void {
  postpone(replica, 2 * Math.min(replica.time.now - votedAt, replica.options.diskStallTimeoutMs));
}

function postpone(replica: RaftState, ms: number): void {
  replica.electionDeadline += ms;
}
