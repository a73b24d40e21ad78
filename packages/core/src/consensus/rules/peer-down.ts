import type { RaftState } from '../state/raft-state.js';

/**
 * The transport hints that the process of `peer` has ended. If that is the leader and no other peer, this follower ends its
 * stickiness and soon asks for pre-votes. A hint may be false: see docs/internals/failover.md for why that is safe.
 */
export function peerDown(replica: RaftState, peer: string): void {
  const { leader, downPeers, options, time } = replica;
  if (leader === null || leader === replica.id || downPeers.includes(peer)) return;
  downPeers.push(peer);
  // Without pre-vote, a false hint on one follower would depose the leader.
  if (!downPeers.includes(leader) || !options.preVote) return;
  if (time.now < replica.promisedUntil) return;
  if (downPeers.length > 1) {
    // The network is the likelier cause, such as a proxy that restarts.
    replica.resetElectionDeadline(replica.leaderHeardAt);
    return;
  }
  replica.stickyUntil = Math.min(replica.stickyUntil, time.now);
  // The voters take turns, which avoids a split vote. Even the first waits, so that the others get their hints.
  const rank = replica.configuration.voters.filter((id) => id !== leader && id < replica.id).length;
  const delayMs = (rank + 0.5) * options.heartbeatIntervalMs + replica.priorityDelayMs;
  if (replica.isVoter(replica.id)) replica.electionDeadline = Math.min(replica.electionDeadline, time.now + delayMs);
}
