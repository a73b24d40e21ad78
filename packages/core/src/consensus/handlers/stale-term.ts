import type { ConsensusMessage } from '@raft/base';
import type { RaftState } from '../state/raft-state.js';

/**
 * Rejects a request from an older term with the current term, so that the sender catches up. That includes a leader
 * whose follower raised its term in an unfinished election. Stale responses are dropped.
 */
export function rejectStale(replica: RaftState, from: string, message: ConsensusMessage): void {
  const { term, writes } = replica;
  switch (message.type) {
    case 'voteRequest':
      return writes.afterHardState(from, { type: 'voteResponse', term, preVote: message.preVote, granted: false });
    case 'appendRequest':
      return writes.afterHardState(from, {
        type: 'appendResponse',
        term,
        round: 0,
        accepted: false,
        index: message.prevIndex,
        hintIndex: 0,
        hintTerm: 0,
      });
    case 'heartbeatRequest':
      return writes.afterHardState(from, { type: 'heartbeatResponse', term, round: 0, stickinessMs: 0 });
    case 'snapshotRequest': {
      const snapshotIndex = message.snapshot.index;
      const response = {
        type: 'snapshotResponse',
        term,
        round: 0,
        snapshotIndex,
        offset: 0,
        installed: false,
      } as const;
      return writes.afterHardState(from, response);
    }
    default:
      return;
  }
}
