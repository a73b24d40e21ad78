import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';

/** Begins a heartbeat round when one is due. */
export function tickLeader(replica: RaftState, leadership: Leadership): void {
  if (replica.time.now >= leadership.heartbeatDeadline) broadcastHeartbeat(replica, leadership);
}

/** Starts a round. A response to it proves that the follower accepted this leader after the round began. */
export function broadcastHeartbeat(replica: RaftState, leadership: Leadership): void {
  const { term, commit, time, options } = replica;
  leadership.beginRound(time.now);
  leadership.heartbeatDeadline = time.now + options.heartbeatIntervalMs;
  if (commit >= leadership.firstIndex) leadership.reads.begin(leadership.round, commit, time.now);
  for (const [id, progress] of leadership.progress) {
    const known = Math.min(progress.match, commit);
    const request = { type: 'heartbeatRequest', term, commit: known, round: leadership.round } as const;
    replica.send(id, replica.wantsLease ? request : { waivesLease: true, ...request });
  }
}
