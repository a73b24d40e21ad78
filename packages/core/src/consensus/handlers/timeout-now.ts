import { campaignIfAsked } from '../rules/transfer.js';
import type { RaftState } from '../state/raft-state.js';

/** Leadership transfer: this node campaigns at once, bypassing pre-vote and stickiness (thesis 3.10). */
export function handleTimeoutNow(replica: RaftState, from: string): void {
  if (replica.leader !== from && replica.leader !== null) return;
  replica.askedToCampaign = true;
  campaignIfAsked(replica);
}
