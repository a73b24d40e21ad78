import type { HeartbeatResponse } from '../../contracts/messages.js';
import type { Progress } from '../state/progress.js';
import { quorumValue } from '../state/quorum.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * A follower's answer to a round promises that it helps nobody else for the time it states, counted from when the
 * heartbeat reached it: so at least from when the round began, on a clock that may run faster than this one by the
 * drift (thesis 6.4.1).
 */
export function extendLease(replica: RaftState, progress: Progress, { round, stickinessMs }: HeartbeatResponse): void {
  const start = replica.leadership!.roundStarts.of(round);
  if (start === undefined) return;
  progress.answeredRoundAt = Math.max(progress.answeredRoundAt, start);
  const { leaderLeaseTimeoutMs, maxClockDrift } = replica.options;
  const length = Math.min(leaderLeaseTimeoutMs, stickinessMs / (1 + maxClockDrift));
  progress.leaseUntil = Math.max(progress.leaseUntil, start + length);
}

/**
 * Until when no other node can have become leader; in the past when that is not known. Not before the leader has
 * committed an entry of its own term, and not after it has asked another node to take over.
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
 * Until when this node may run leader tasks: the lease, where stickiness can sustain one.
 *
 * Without stickiness a successor can be elected at any time. A leader then runs tasks for `leaderLeaseTimeoutMs` after a
 * quorum has answered, and every new leader first waits that long, so the tasks of two leaders still never overlap.
 * Reads cannot use this, because the successor commits writes meanwhile.
 */
export function tasksUntil(replica: RaftState, now: number): number {
  const { leadership, commit, options, configuration } = replica;
  const isOnlyVoter = configuration.oldVoters === null && configuration.voters.every((id) => id === replica.id);
  if (options.leaderStickinessMs > options.heartbeatIntervalMs || isOnlyVoter) return leaseUntil(replica);
  if (leadership === null || commit < leadership.firstIndex) return Number.NEGATIVE_INFINITY;
  const { leaderLeaseTimeoutMs, maxClockDrift } = options;
  if (now < leadership.since + leaderLeaseTimeoutMs * (1 + maxClockDrift)) return Number.NEGATIVE_INFINITY;
  const answeredAt = quorumValue(configuration, (id) =>
    id === replica.id ? now : (leadership.progress.get(id)?.answeredRoundAt ?? Number.NEGATIVE_INFINITY),
  );
  return answeredAt + leaderLeaseTimeoutMs;
}
