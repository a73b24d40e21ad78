import type { RaftTuning, Random } from '@raft/base';

type ConsensusTuning = Pick<
  RaftTuning,
  | 'heartbeatIntervalMs'
  | 'electionTimeoutMinMs'
  | 'electionTimeoutMaxMs'
  | 'preVote'
  | 'checkQuorum'
  | 'leaderStickinessMs'
  | 'diskStallTimeoutMs'
  | 'loopStallTimeoutMs'
  | 'leaderLeaseTimeoutMs'
  | 'maxClockDrift'
  | 'stepDownOnRemove'
  | 'maxAppendEntries'
  | 'maxAppendBytes'
  | 'maxInflightAppends'
  | 'maxInflightBytes'
  | 'maxUncommittedBytes'
  | 'logCacheBytes'
>;

/** The options of a replica. Durations are milliseconds of the monotonic clock. */
export interface ReplicaOptions extends ConsensusTuning {
  readonly nodeId: string;
  /** The random id of this node's storage. */
  readonly incarnation: string;
  readonly random: Random;
  /**
   * The persisted stickiness: the longest time for which this node may promise a leader not to vote, now or before a
   * restart.
   */
  readonly promisedStickinessMs: number;
  /** 0 to 100 with priority elections: the lower the value, the later this node campaigns. Null: no priorities. */
  readonly electionPriority: number | null;
  /** Whether a follower with an empty log gets a snapshot, although the leader still has every entry. Default false. */
  readonly sendsSnapshotToEmpty?: boolean;
}

/** The time at which an input arrives, on both clocks. */
export interface Time {
  /** Monotonic milliseconds. */
  readonly now: number;
  /** Wall-clock milliseconds, informational. */
  readonly wall: number;
}
