import { campaignIfAsked } from '../rules/transfer.js';
import type { RaftState } from '../state/raft-state.js';

/** The leader wants this node to take over: it campaigns at once, past pre-vote and stickiness (thesis 3.10). */
export function handleTimeoutNow(replica: RaftState, from: string): void {
  if (replica.leader !== from && replica.leader !== null) return;
  replica.askedToCampaign = true;
  campaignIfAsked(replica);
}
