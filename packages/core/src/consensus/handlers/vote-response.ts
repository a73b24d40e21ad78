import type { VoteResponse } from '@raft/base';
import { settleElection } from '../rules/election.js';
import type { RaftState } from '../state/raft-state.js';

/** Counts a vote in the current election. Only each voter's first response counts. */
export function handleVoteResponse(replica: RaftState, from: string, message: VoteResponse): void {
  const { campaign } = replica;
  if (campaign === null || campaign.preVote !== message.preVote || campaign.votes.has(from)) return;
  if (message.preVote && message.granted && message.term !== replica.term + 1) return;
  campaign.votes.set(from, message.granted);
  settleElection(replica);
}
