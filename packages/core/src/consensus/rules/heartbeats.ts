import type { Leadership } from '../state/leader-state.js';
import type { PeerIdentity } from '../state/peer-identity.js';
import type { Progress } from '../state/progress.js';
import type { RaftState } from '../state/raft-state.js';

/** Begins a heartbeat round when one is due. */
export function tickLeader(replica: RaftState, leadership: Leadership): void {
  if (replica.time.now >= leadership.heartbeatDeadline) broadcastHeartbeat(replica, leadership);
}

/** Starts a round. A response to it proves that the follower accepted this leader after the round began. */
export function broadcastHeartbeat(replica: RaftState, leadership: Leadership): void {
  leadership.heartbeatDeadline = replica.time.now + replica.options.heartbeatIntervalMs;
  sendRound(replica, leadership, 'members');
}

/**
 * Starts a round for reads. Learners confirm no read, so they get only the periodic rounds, which this one does not
 * postpone.
 */
export function heartbeatVoters(replica: RaftState, leadership: Leadership): void {
  sendRound(replica, leadership, 'voters');
}

/** Sends a heartbeat to a member that has not responded since it started, so that it need not wait for the next round. */
export function heartbeatStarted(replica: RaftState, leadership: Leadership, { id, life }: PeerIdentity): void {
  const progress = leadership.progress.get(id);
  if (progress === undefined || progress.life === life) return;
  // No read is assigned to this round, since it reaches no quorum.
  leadership.beginRound(replica.time.now);
  sendHeartbeat(replica, leadership, id, progress);
}

function sendRound(replica: RaftState, leadership: Leadership, to: 'members' | 'voters'): void {
  const { commit, time } = replica;
  leadership.beginRound(time.now);
  if (commit >= leadership.firstIndex) leadership.reads.begin(leadership.round, commit, time.now);
  for (const [id, progress] of leadership.progress) {
    if (to === 'members' || replica.isVoter(id)) sendHeartbeat(replica, leadership, id, progress);
  }
}

function sendHeartbeat(replica: RaftState, leadership: Leadership, id: string, progress: Progress): void {
  const { term, commit } = replica;
  const known = Math.min(progress.match, commit);
  const request = { type: 'heartbeatRequest', term, commit: known, round: leadership.round } as const;
  replica.send(id, replica.wantsLease ? request : { waivesLease: true, ...request });
}
