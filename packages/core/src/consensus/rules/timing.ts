import type { ReplicaOptions } from '../state/options.js';
import type { RaftState } from '../state/raft-state.js';

const names = [
  'heartbeatIntervalMs',
  'electionTimeoutMinMs',
  'electionTimeoutMaxMs',
  'leaderStickinessMs',
  'leaderLeaseTimeoutMs',
  'diskStallTimeoutMs',
  'loopStallTimeoutMs',
] as const;

/** The options that may change while a replica runs. */
export type Timing = Pick<ReplicaOptions, (typeof names)[number]>;

/**
 * Changes the timing options. Stickiness already promised to a leader still holds, because `stickyUntil` stays
 * as it is.
 */
export function retime(replica: RaftState, timing: Timing): void {
  const { options, leadership, time } = replica;
  // Otherwise frequent updates of other options would postpone an election for ever.
  const keepsDeadline =
    timing.electionTimeoutMinMs === options.electionTimeoutMinMs &&
    timing.electionTimeoutMaxMs === options.electionTimeoutMaxMs;
  for (const name of names) Object.assign(options, { [name]: timing[name] });
  if (leadership === null) {
    if (!keepsDeadline) replica.resetElectionDeadline();
    return;
  }
  leadership.heartbeatDeadline = Math.min(leadership.heartbeatDeadline, time.now + options.heartbeatIntervalMs);
  leadership.quorumDeadline = Math.min(leadership.quorumDeadline, time.now + options.electionTimeoutMaxMs);
}
