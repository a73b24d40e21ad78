/** Tuning options of a node. Each has a default. Durations are in milliseconds, sizes in bytes. */
export interface RaftTuning {
  /** Interval between the leader's heartbeats. Default 150. */
  readonly heartbeatIntervalMs: number;
  /** A follower campaigns after a random time between min and max without contact with a leader. Default 1000. */
  readonly electionTimeoutMinMs: number;
  /** Default 2000. Must exceed the minimum. */
  readonly electionTimeoutMaxMs: number;
  /** Check that an election could be won before disrupting the leader (thesis 9.6). Default true. */
  readonly preVote: boolean;
  /** A leader that lost contact with a quorum steps down. Default true. */
  readonly checkQuorum: boolean;
  /**
   * How long vote requests are ignored after a leader's message. Default `electionTimeoutMinMs`. 0 turns it off; leader tasks
   * then exclude each other only if it is off on all members, and all have the same `leaderLeaseTimeoutMs`.
   */
  readonly leaderStickinessMs: number;
  /** A leader whose storage does not complete a write for this long steps down. Default `electionTimeoutMaxMs`. */
  readonly diskStallTimeoutMs: number;
  /**
   * A node whose event loop was blocked for this long reports it, and a leader steps down before it does anything else.
   * Default `electionTimeoutMaxMs`.
   */
  readonly loopStallTimeoutMs: number;
  /**
   * How long after contact with a quorum the leader may assume that no other leader exists. Shortened by
   * `maxClockDrift` and by the stickiness that each follower reports. Default 0.9 × `electionTimeoutMinMs`.
   */
  readonly leaderLeaseTimeoutMs: number;
  /** Maximum difference in clock rate between two nodes; shortens leases. Default 0.01, one percent. */
  readonly maxClockDrift: number;
  /** Allows `consistency: 'lease'`. Opt-in, because leases depend on clocks. Default false. */
  readonly enableLeasedReads: boolean;
  /** `false`: linearizable reads go through the log like writes, which is slower than a read index. Default true. */
  readonly enableReadIndex: boolean;
  /**
   * A removed leader tells its successor to campaign at once. `false`: the others wait for their election timeout.
   * Default true.
   */
  readonly stepDownOnRemove: boolean;
  /** Nodes with a higher `priority` campaign earlier. Default false. */
  readonly priorityElection: boolean;
  /** 0 to 100. Default 0. */
  readonly priority: number;
  /** Maximum entries per append. Default 4096. */
  readonly maxAppendEntries: number;
  /** Maximum bytes of entries per append; a larger command is sent alone. Default 1 MiB. */
  readonly maxAppendBytes: number;
  /** Maximum appends in flight to one follower. Default 64. */
  readonly maxInflightAppends: number;
  /**
   * Maximum bytes in flight to one follower. A quarter of it bounds the commands of this node that are proposed and not applied yet;
   * the others wait in its queue. Default 16 MiB.
   */
  readonly maxInflightBytes: number;
  /** One append at a time. Default false. */
  readonly disablePipeline: boolean;
  /** Proposals are rejected with `RAFT_OVERLOADED` while more than this is uncommitted. Default 64 MiB. */
  readonly maxUncommittedBytes: number;
  /** Larger commands are rejected with `RAFT_COMMAND_TOO_LARGE`. Default 1 MiB. */
  readonly maxCommandBytes: number;
  /** Maximum pending calls of `apply`; more are rejected with `RAFT_OVERLOADED`. Default 100 000. */
  readonly maxPendingProposals: number;
  /** Maximum proposals batched into one write. Default 4096. */
  readonly replicationBatchSize: number;
  /** Maximum time that the leader delays a proposal to batch it with later ones. Default 0: no delay. */
  readonly maxBatchDelayMs: number;
  /** The most memory for committed entries that are yet to be applied or sent to a follower. Default 64 MiB. */
  readonly logCacheBytes: number;
  /**
   * Entries since the last snapshot that trigger a new one; 0 turns off both this and the size trigger. Default 10 000.
   */
  readonly snapshotThreshold: number;
  /**
   * How much the log must grow before `snapshotThreshold` applies. Raise it for fewer snapshots. Default 64 MiB.
   *
   * The required growth is this value or the size of the last snapshot, whichever is larger. From 8,192 batches on,
   * each counts as at least 8 KiB, so that single writes do not make a restart slow. A snapshot is taken regardless of
   * the entry count at twice that growth, or once the entries have taken 2 s to apply for each 64 MiB of it.
   */
  readonly snapshotMinBytes: number;
  /** A snapshot is also taken after this long, if there are new entries; 0 turns this off. Default 30 minutes. */
  readonly snapshotIntervalMs: number;
  /** Bytes of one chunk of a snapshot, on disk and in a message. Default 1 MiB. */
  readonly snapshotChunkBytes: number;
  /** Rate limit for sending a snapshot to one follower; 0 means no limit. Default 0. */
  readonly snapshotBytesPerSecond: number;
  /** Entries kept after a snapshot, so that a slightly lagging follower can catch up from the log. Default 10 000. */
  readonly trailingLogs: number;
  /** Maximum bytes of log kept after a snapshot, even if a live follower needs more. Default 64 MiB. */
  readonly trailingBytes: number;
  /**
   * How often to compact the entries that were kept for a lagging follower. 0 turns off all compaction, so the log
   * grows without bound. Default one hour.
   */
  readonly compactionIntervalMs: number;
  /** A client session expires after this long without activity, in cluster time. Default one hour. */
  readonly sessionTtlMs: number;
  /** Default deadline of `apply`. Default 30 000. */
  readonly applyTimeoutMs: number;
  /** Default deadline of reads. Default 10 000. */
  readonly readTimeoutMs: number;
  /** Default deadline of membership changes and transfers. Default 30 000. */
  readonly membershipTimeoutMs: number;
  /** Default deadline of `snapshot`. Default 300 000. */
  readonly snapshotTimeoutMs: number;
  /**
   * How often a running node raises its boot epoch. A copy of its data that is older than this is always detected. 0:
   * only at each start. Default 10 minutes.
   */
  readonly identityRenewalMs: number;
  /**
   * Rate at which the log and the latest snapshot are re-read, to detect corruption while the other members can still
   * repair it. Each read counts as at least 64 KiB; 0 turns this off. Default 1 MiB.
   */
  readonly scrubBytesPerSecond: number;
  /**
   * Commands are rejected with `RAFT_STORAGE_UNAVAILABLE` while less than this is free on the disk, so that compaction and
   * membership changes have room. At most a quarter of the disk; 0 turns it off. Default 128 MiB.
   */
  readonly diskReserveBytes?: number;
  /** `false`: writes survive a crash of the process but not of the machine. Logs a warning. Default true. */
  readonly syncWrites: boolean;
  /**
   * Memory limit for the log, its queues and messages in flight. Proposals are rejected with `RAFT_OVERLOADED` at 90 %
   * of it, and above it the node's health is `degraded`. Default 1 GiB.
   */
  readonly maxMemoryBytes: number;
  /** Interval between health checks; 0 runs them only when `healthCheck()` is called. Default 10 000. */
  readonly healthCheckIntervalMs: number;
  /** A health check that takes longer has failed. Default 5 000. */
  readonly healthCheckTimeoutMs: number;
  /** Consecutive failed rounds of checks before the node is `unhealthy`. Default 3. */
  readonly unhealthyThreshold: number;
  /** Consecutive passed rounds before an `unhealthy` node is healthy again. Default 2. */
  readonly healthyThreshold: number;
  /** How long a learner must be healthy before it is promoted automatically; 0 means no wait. Default 10 000. */
  readonly stabilizationTimeMs: number;
  /** A learner that is further behind than this is not healthy. Default 250 entries. */
  readonly maxTrailingEntries: number;
  /** A learner whose heartbeat response is overdue by more than this is not healthy. Default 200. */
  readonly lastContactThresholdMs: number;
  /**
   * Whether the leader removes dead members: `failed`, and without contact for `autoRemoveAfterMs`. It never removes
   * more than the cluster can tolerate. Default false.
   */
  readonly deadServerCleanup: boolean;
  /**
   * Set this long enough for a reboot. 0: a member is removed as soon as its status is `failed`. Default 30 minutes.
   */
  readonly autoRemoveAfterMs: number;
  /** Dead members are not removed if fewer voters than this would remain. Default 3. */
  readonly minQuorum: number;
  /** Window of the rates and percentiles in `stats()`: they cover one to two periods. Default 15 000. */
  readonly statsPeriodMs: number;
  /** Logs every message at level `debug`. Default false. */
  readonly logRaftDetails: boolean;
}

/** The value of one option, before and after. */
export interface OptionChange {
  readonly from: Required<RaftTuning>[keyof RaftTuning];
  readonly to: Required<RaftTuning>[keyof RaftTuning];
}

/** The changed options by name, including defaults that are derived from a changed option. */
export type OptionChanges = { readonly [K in keyof RaftTuning]?: OptionChange };
