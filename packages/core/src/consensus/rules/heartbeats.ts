import type { Leadership } from '../state/leader-state.js';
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
 * Starts a round beside those in flight. Learners confirm no read, and so many rounds could fill a narrow link to one.
 * They still get the periodic rounds, which this one does not postpone.
 */
export function heartbeatVoters(replica: RaftState, leadership: Leadership): void {
  sendRound(replica, leadership, 'voters');
}

function sendRound(replica: RaftState, leadership: Leadership, to: 'members' | 'voters'): void {
  const { term, commit, time } = replica;
  leadership.beginRound(time.now);
  if (commit >= leadership.firstIndex) leadership.reads.begin(leadership.round, commit, time.now);
  for (const [id, progress] of leadership.progress) {
    if (to === 'voters' && !replica.isVoter(id)) continue;
    const known = Math.min(progress.match, commit);
    const request = { type: 'heartbeatRequest', term, commit: known, round: leadership.round } as const;
    replica.send(id, replica.wantsLease ? request : { waivesLease: true, ...request });
  }
}
