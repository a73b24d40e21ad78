import type { HeartbeatResponse } from '@raft/base';
import type { Progress } from '../state/progress.js';
import { quorumValue } from '../state/quorum.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * A heartbeat response promises that the follower will not vote or campaign for `stickinessMs` after it received the
 * heartbeat. The lease counts from the start of the round, which is earlier, and allows for the follower's clock
 * running faster by the maximum drift (thesis 6.4.1).
 */
export function extendLease(replica: RaftState, progress: Progress, { round, stickinessMs }: HeartbeatResponse): void {
  const start = replica.leadership!.roundStarts.of(round);
  if (start === undefined) return;
  progress.confirmedRoundAt = Math.max(progress.confirmedRoundAt, start);
  const { leaderLeaseTimeoutMs, maxClockDrift } = replica.options;
  const length = Math.min(leaderLeaseTimeoutMs, stickinessMs / (1 + maxClockDrift));
  progress.leaseUntil = Math.max(progress.leaseUntil, start + length);
}

/**
 * Until when no other node can become leader; in the past if there is no lease. There is none before the leader has
 * committed an entry of its own term, or after it has sent TimeoutNow.
 */
export function leaseUntil(replica: RaftState): number {
  const { leadership, commit } = replica;
  if (leadership === null || leadership.timeoutNowSent || commit < leadership.firstIndex) {
    return Number.NEGATIVE_INFINITY;
  }
  return quorumValue(replica.configuration, (id) =>
    id === replica.id ? Number.MAX_VALUE : (leadership.progress.get(id)?.leaseUntil ?? Number.NEGATIVE_INFINITY),
  );
}

/**
 * Until when this node may run leader tasks: the end of the lease, if stickiness can sustain one.
 *
 * Without stickiness a successor can be elected at any time. A leader then runs tasks for `leaderLeaseTimeoutMs` after
 * a quorum has responded, and every new leader first waits that long, so tasks are still mutually exclusive if all
 * members have the same value. Reads cannot use this, because the successor commits writes meanwhile.
 */
export function tasksUntil(replica: RaftState, now: number): number {
  const { leadership, commit, options, configuration } = replica;
  const isOnlyVoter = configuration.oldVoters === null && configuration.voters.every((id) => id === replica.id);
  if (options.leaderStickinessMs > options.heartbeatIntervalMs || isOnlyVoter) return leaseUntil(replica);
  if (leadership === null || commit < leadership.firstIndex) return Number.NEGATIVE_INFINITY;
  const { leaderLeaseTimeoutMs, maxClockDrift } = options;
  if (now < leadership.since + leaderLeaseTimeoutMs * (1 + maxClockDrift)) return Number.NEGATIVE_INFINITY;
  const respondedAt = quorumValue(configuration, (id) =>
    id === replica.id ? now : (leadership.progress.get(id)?.confirmedRoundAt ?? Number.NEGATIVE_INFINITY),
  );
  return respondedAt + leaderLeaseTimeoutMs;
}
