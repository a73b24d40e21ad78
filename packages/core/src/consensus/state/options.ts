import type { Random } from '../../contracts/clock.js';

/** The options of a replica, resolved from `RaftTuning`. Durations are milliseconds of the monotonic clock. */
export interface ReplicaOptions {
  readonly nodeId: string;
  /** The random id of this node's storage. */
  readonly incarnation: string;
  readonly random: Random;
  readonly heartbeatIntervalMs: number;
  /** Election timeouts are drawn uniformly from [min, max). */
  readonly electionTimeoutMinMs: number;
  readonly electionTimeoutMaxMs: number;
  readonly preVote: boolean;
  /** A leader without contact with a quorum for `electionTimeoutMaxMs` steps down. */
  readonly checkQuorum: boolean;
  /** How long after a leader's last message vote requests are ignored (thesis 4.2.3); 0 turns it off. */
  readonly leaderStickinessMs: number;
  /**
   * The persisted stickiness: the most that may be promised now, and that may have been promised before the restart.
   */
  readonly promisedStickinessMs: number;
  /** A leader whose write takes longer than this steps down. */
  readonly diskStallTimeoutMs: number;
  /** A leader whose heartbeat is overdue by this much was paused, and steps down. */
  readonly loopStallTimeoutMs: number;
  /** The longest lease; see `leaseUntil`. */
  readonly leaderLeaseTimeoutMs: number;
  /** Maximum difference in clock rate: 0.01 is one percent. */
  readonly maxClockDrift: number;
  /** 0 to 100 with priority elections: the lower, the later this node campaigns. Null: no priorities. */
  readonly electionPriority: number | null;
  /** A removed leader tells its successor to campaign at once. */
  readonly stepDownOnRemove: boolean;
  readonly maxAppendEntries: number;
  readonly maxAppendBytes: number;
  /** Unacknowledged appends per follower; 1 turns pipelining off. */
  readonly maxInflightAppends: number;
  readonly maxInflightBytes: number;
  /** Proposals are rejected while more than this is appended and uncommitted. */
  readonly maxUncommittedBytes: number;
  readonly logCacheBytes: number;
}

/** When an input arrives. */
export interface Time {
  /** Monotonic milliseconds. */
  readonly now: number;
  /** Wall-clock milliseconds, informational. */
  readonly wall: number;
}
