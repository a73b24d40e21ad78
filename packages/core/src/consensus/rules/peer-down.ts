import type { RaftState } from '../state/raft-state.js';

/**
 * The transport hints that the process of `peer` has ended. If that is the leader and no other peer, this follower ends its
 * stickiness and soon asks for pre-votes. A hint may be false: see docs/internals/failover.md for why that is safe.
 */
export function peerDown(replica: RaftState, peer: string): void {
  const { leader, downPeers, options, time } = replica;
  if (leader === replica.id || downPeers.includes(peer)) return;
  if (replica.fastFailover !== null) {
    // With a second peer down, the network is the more likely cause, such as a proxy that restarts.
    replica.fastFailover = null;
    replica.resetElectionDeadline(replica.leaderHeardAt);
  }
  if (leader === null) return;
  downPeers.push(peer);
  // Without pre-vote, a false hint on one follower would depose the leader.
  if (peer !== leader || downPeers.length > 1 || !options.preVote) return;
  if (time.now < replica.promisedUntil) return;
  replica.stickyUntil = Math.min(replica.stickyUntil, time.now);
  // The voters campaign one after another, in the order of their ids, which avoids a split vote. Even the first voter
  // waits, so that the others have time to notice that the leader is down.
  const rank = replica.configuration.voters.filter((id) => id !== leader && id < replica.id).length;
  const delayMs = (rank + 0.5) * options.heartbeatIntervalMs + replica.priorityDelayMs;
  if (!replica.isVoter(replica.id)) return;
  replica.electionDeadline = Math.min(replica.electionDeadline, time.now + delayMs);
  replica.fastFailover = { until: time.now + options.electionTimeoutMaxMs, waitedFor: new Set() };
}

/**
 * Avoids a split vote in a fast failover. Call it after granting a pre-vote.
 *
 * A slow sync or a priority can make two voters, say b and c, request pre-votes at the same moment. Each would grant
 * the other's request and then vote for itself. So c, which has the higher id, drops its own pre-vote and waits. It
 * waits only once per candidate, because b may be unable to win, for example behind a one-way link.
 */
export function giveWay(replica: RaftState, candidate: string): void {
  const { fastFailover } = replica;
  if (fastFailover === null || candidate > replica.id || fastFailover.waitedFor.has(candidate)) return;
  fastFailover.waitedFor.add(candidate);
  replica.campaign = null;
  replica.electionDeadline += replica.preVoteRetryMs;
}
