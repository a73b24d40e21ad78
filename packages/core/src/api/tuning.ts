/** The numbers that shape a node. Every one has a default; durations are milliseconds, sizes bytes. */
export interface RaftTuning {
  /** How often a leader is heard from. Default 150. */
  readonly heartbeatIntervalMs: number;
  /** A follower that hears no leader for a random time between min and max stands for election. Default 1000. */
  readonly electionTimeoutMinMs: number;
  /** Default 2000. Must exceed the minimum. */
  readonly electionTimeoutMaxMs: number;
  /** Ask whether an election could be won before disturbing a leader (thesis 9.6). Default true. */
  readonly preVote: boolean;
  /** A leader that lost contact with a quorum steps down. Default true. */
  readonly checkQuorum: boolean;
  /** How long vote requests are ignored after a leader's message; 0 turns it off. Default `electionTimeoutMinMs`. */
  readonly leaderStickinessMs: number;
  /** A leader whose storage does not complete a write for this long steps down. Default `electionTimeoutMaxMs`. */
  readonly diskStallTimeoutMs: number;
  /**
   * A node whose event loop was blocked for this long says so, and stops leading as the first thing that it does when it
   * wakes. Default `electionTimeoutMaxMs`.
   */
  readonly loopStallTimeoutMs: number;
  /**
   * How long after a quorum was heard a leader may count on being the only one. Shortened by `maxClockDrift` and by what
   * each follower states. Default 0.9 × `electionTimeoutMinMs`.
   */
  readonly leaderLeaseTimeoutMs: number;
  /** By how much the speeds of two nodes' clocks may differ; shortens leases. Default 0.01, one percent. */
  readonly maxClockDrift: number;
  /** Allows `consistency: 'lease'`. Leases rest on clocks, so they are asked for and not given. Default false. */
  readonly enableLeasedReads: boolean;
  /** `false`: linearizable reads go through the log, as writes do. Slower, and it needs no read index. Default true. */
  readonly enableReadIndex: boolean;
  /**
   * A leader that is removed has its successor stand for election at once. `false`: the others notice that it is gone by
   * their election timeout. Default true.
   */
  readonly stepDownOnRemove: boolean;
  /** Nodes with a higher `priority` stand for election earlier. Default false. */
  readonly priorityElection: boolean;
  /** 0 to 100. Default 0. */
  readonly priority: number;
  /** Entries in one append. Default 4096. */
  readonly maxAppendEntries: number;
  /** Bytes of entries in one append; one larger command still goes, alone. Default 1 MiB. */
  readonly maxAppendBytes: number;
  /** Appends on their way to one follower. Default 64. */
  readonly maxInflightAppends: number;
  /** Bytes on their way to one follower. Default 16 MiB. */
  readonly maxInflightBytes: number;
  /** One append at a time. Default false. */
  readonly disablePipeline: boolean;
  /** Proposals are refused with `RAFT_OVERLOADED` while more than this is not committed. Default 64 MiB. */
  readonly maxUncommittedBytes: number;
  /** Larger commands are refused with `RAFT_COMMAND_TOO_LARGE`. Default 1 MiB. */
  readonly maxCommandBytes: number;
  /** Calls of `apply` that wait at one time; more are refused with `RAFT_OVERLOADED`. Default 100 000. */
  readonly maxPendingProposals: number;
  /** Proposals gathered for one write. Default 4096. */
  readonly replicationBatchSize: number;
  /** How long a leader waits for more proposals before it writes; each waits for as long at most. Default 0: not at all. */
  readonly maxBatchDelayMs: number;
  /** Recent entries kept in memory. Default 64 MiB. */
  readonly logCacheBytes: number;
  /** Entries since the last snapshot that call for a new one; 0 turns snapshots by entries and by bytes off. Default 10 000. */
  readonly snapshotThreshold: number;
  /**
   * The threshold is ignored until the log since the last snapshot has so many bytes, and as many as that snapshot. At twice
   * as many, a snapshot is taken however few entries they are. Default 64 MiB.
   */
  readonly snapshotMinBytes: number;
  /** A snapshot is also taken after this long, when there is anything new; 0 turns this off. Default 30 minutes. */
  readonly snapshotIntervalMs: number;
  /** Bytes of one chunk of a snapshot, on disk and in a message. Default 1 MiB. */
  readonly snapshotChunkBytes: number;
  /** Bytes of snapshots that one follower is sent per second; 0 is no limit. Default 0. */
  readonly snapshotBytesPerSecond: number;
  /** Entries kept after a snapshot, so that a follower a little behind needs none. Default 10 000. */
  readonly trailingLogs: number;
  /** Bytes kept after a snapshot at most, also for a live follower that needs them. Default 64 MiB. */
  readonly trailingBytes: number;
  /**
   * How often the entries are dropped that a snapshot had to leave for a follower that was behind. 0: no entry is ever
   * dropped, and the log grows for ever. Default one hour.
   */
  readonly compactionIntervalMs: number;
  /** A client session that is silent for this long expires, by the clock of the cluster. Default one hour. */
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
   * How often the boot number is raised while the node runs: an old copy of its data is certain to be noticed when it is
   * older than this. 0: only at each start. Default 10 minutes.
   */
  readonly identityRenewalMs: number;
  /**
   * Bytes of the log and the latest snapshot that are read again per second, to find what has become unreadable while the
   * other members still have it. Each read counts as at least 64 KiB; 0 turns this off. Default 1 MiB.
   */
  readonly scrubBytesPerSecond: number;
  /**
   * Commands are rejected with `RAFT_STORAGE_UNAVAILABLE` while less than this is free on the disk, so that compaction and
   * membership changes have room. At most a quarter of the disk; 0 turns it off. Default 128 MiB.
   */
  readonly diskReserveBytes?: number;
  /** `false`: writes survive a crash of the process but not of the machine. Loud. Default true. */
  readonly syncWrites: boolean;
  /**
   * Memory that the log, its queues and what is in flight may take. Proposals are refused with `RAFT_OVERLOADED` at nine
   * tenths of it, and past it the node's health is `degraded`. Default 1 GiB.
   */
  readonly maxMemoryBytes: number;
  /** How often the health checks run by themselves; 0: only when `healthCheck()` is called. Default 10 000. */
  readonly healthCheckIntervalMs: number;
  /** A health check that takes longer has failed. Default 5 000. */
  readonly healthCheckTimeoutMs: number;
  /** Rounds of checks that have to fail in a row before the node is `unhealthy`. Default 3. */
  readonly unhealthyThreshold: number;
  /** Rounds that have to pass in a row before an `unhealthy` node is well again. Default 2. */
  readonly healthyThreshold: number;
  /** For how long a learner must have been healthy before it gets its vote by itself. Default 10 000; 0 waits for nothing. */
  readonly stabilizationTimeMs: number;
  /** A learner that is further behind than this is not healthy. Default 250 entries. */
  readonly maxTrailingEntries: number;
  /** A learner whose answer to a heartbeat is overdue by more than this is not healthy. Default 200. */
  readonly lastContactThresholdMs: number;
  /**
   * Whether the leader removes members that are dead: `failed`, and silent for `autoRemoveAfterMs`. Never more than the
   * rest can do without. Default false.
   */
  readonly deadServerCleanup: boolean;
  /** Long enough for a reboot. 0: a member is removed as soon as its status is `failed`. Default 30 minutes. */
  readonly autoRemoveAfterMs: number;
  /** Dead members are kept where fewer voters than this would be left. Default 3. */
  readonly minQuorum: number;
  /** The time that the speeds and percentiles in `stats()` are about: this long, up to twice as long. Default 15,000. */
  readonly statsPeriodMs: number;
  /** Writes a line for every message, at level `debug`. Default false. */
  readonly logRaftDetails: boolean;
}

/** The value of one option, before and after. */
export interface OptionChange {
  readonly from: Required<RaftTuning>[keyof RaftTuning];
  readonly to: Required<RaftTuning>[keyof RaftTuning];
}

/** What has changed, by the name of the option. Defaults that follow from another option change with it. */
export type OptionChanges = { readonly [K in keyof RaftTuning]?: OptionChange };
