import type { HeartbeatResponse } from '@raft/base';
import { extendLease } from '../rules/lease.js';
import type { Progress } from '../state/progress.js';
import type { RaftState } from '../state/raft-state.js';

/** Confirms the round, extends the lease, and probes the follower if appends seem lost. */
export function handleHeartbeatResponse(replica: RaftState, from: string, message: HeartbeatResponse): void {
  const progress = replica.leadership?.progress.get(from);
  if (progress === undefined) return;
  progress.lastContact = replica.time.now;
  progress.round = Math.max(progress.round, message.round);
  const startedAt = replica.leadership!.roundStarts.of(message.round);
  if (startedAt !== undefined) progress.noteRoundTrip(replica.time.now - startedAt);
  extendLease(replica, progress, message);
  retryLost(replica, progress);
}

function retryLost(replica: RaftState, progress: Progress): void {
  const { time, options } = replica;
  if (progress.state === 'probe') {
    if (progress.probing && time.now - progress.sentAt >= 2 * options.heartbeatIntervalMs) progress.ask();
    return;
  }
  const stalled = time.now - progress.progressAt >= options.electionTimeoutMinMs;
  if (progress.state === 'replicate' && progress.window.count > 0 && stalled) progress.ask();
}
