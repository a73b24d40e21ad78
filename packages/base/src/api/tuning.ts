/** One row of `tuningOptions`. */
export interface TuningOption<Value = number | boolean> {
  /** The key in a configuration file, if there is one. `@raft/config` builds that key from this row. */
  readonly key?: string;
  readonly type: Value extends boolean ? 'flag' : 'duration' | 'size' | 'count' | 'ratio';
  readonly default: Value;
  /** Allows 0. Without it, a number must be above 0. */
  readonly min?: 0;
  readonly max?: number;
  /** True if a running node can change the option. The others need a restart. */
  readonly live?: true;
}

const MiB = 1024 * 1024;
const minute = 60_000;

/**
 * The table of all tuning options. The comment on each row also documents that option in `RaftTuning`. `resolveOptions`
 * derives five of the defaults from other options, and their rows show the result for a node that sets none.
 */
export const tuningOptions = {
  /** Interval between the leader's heartbeats. Default 150. */
  heartbeatIntervalMs: { key: 'raft.heartbeat_interval', type: 'duration', default: 150, live: true },
  /** A follower campaigns after a random time between min and max without contact with a leader. Default 1000. */
  electionTimeoutMinMs: { key: 'raft.election_timeout_min', type: 'duration', default: 1_000, live: true },
  /** Default 2000. Must exceed the minimum. */
  electionTimeoutMaxMs: { key: 'raft.election_timeout_max', type: 'duration', default: 2_000, live: true },
  /** Check that an election could be won before disrupting the leader (thesis 9.6). Default true. */
  preVote: { key: 'raft.pre_vote', type: 'flag', default: true },
  /** A leader that lost contact with a quorum steps down. Default true. */
  checkQuorum: { key: 'raft.check_quorum', type: 'flag', default: true },
  /**
   * How long vote requests are ignored after a leader's message. Default `electionTimeoutMinMs`. 0 turns it off; leader tasks
   * then exclude each other only if it is off on all members, and all have the same `leaderLeaseTimeoutMs`.
   */
  leaderStickinessMs: { key: 'election.leader_stickiness', type: 'duration', default: 1_000, min: 0, live: true },
  /** A leader whose storage does not complete a write for this long steps down. Default `electionTimeoutMaxMs`. */
  diskStallTimeoutMs: { key: 'advanced.disk_stall_timeout', type: 'duration', default: 2_000, live: true },
  /**
   * A node whose event loop was blocked for this long reports it, and a leader steps down before it does anything else.
   * Default `electionTimeoutMaxMs`.
   */
  loopStallTimeoutMs: { key: 'advanced.loop_stall_timeout', type: 'duration', default: 2_000, live: true },
  /**
   * How long after contact with a quorum the leader may assume that no other leader exists. Shortened by
   * `maxClockDrift` and by the stickiness that each follower reports. Default 0.9 × `electionTimeoutMinMs`.
   */
  leaderLeaseTimeoutMs: { key: 'raft.leader_lease_timeout', type: 'duration', default: 900, live: true },
  /** Maximum difference in clock rate between two nodes; shortens leases. Default 0.01, one percent. */
  maxClockDrift: { key: 'raft.max_clock_drift', type: 'ratio', default: 0.01, min: 0 },
  /** Allows `consistency: 'lease'`. Opt-in, because leases depend on clocks. Default false. */
  enableLeasedReads: { key: 'advanced.enable_leased_reads', type: 'flag', default: false },
  /** `false`: linearizable reads go through the log like writes, which is slower than a read index. Default true. */
  enableReadIndex: { key: 'advanced.enable_read_index', type: 'flag', default: true, live: true },
  /**
   * A removed leader tells its successor to campaign at once. `false`: the others wait for their election timeout.
   * Default true.
   */
  stepDownOnRemove: { key: 'election.step_down_on_remove', type: 'flag', default: true },
  /** Nodes with a higher `priority` campaign earlier. Default false. */
  priorityElection: { key: 'election.priority_election', type: 'flag', default: false },
  /**
   * 0 to 100. Default 0. With `priorityElection`, each point below 100 delays the node's campaign by a hundredth of the
   * range between the election timeouts, also in a fast failover. So give all nodes high values. It acts only in
   * elections: to move the leadership away from a node afterwards, use `yieldLeadership`.
   */
  priority: { key: 'election.priority', type: 'count', default: 0, min: 0, max: 100 },
  /**
   * This voter leads only until a healthy voter without this option can take over, and a transfer without a target avoids
   * it. Elections are not affected. Default false.
   */
  yieldLeadership: { key: 'election.yield_leadership', type: 'flag', default: false, live: true },
  /** Maximum entries per append. Default 4096. */
  maxAppendEntries: { key: 'raft.max_append_entries', type: 'count', default: 4_096 },
  /** Maximum bytes of entries per append; a larger command is sent alone. Default 1 MiB. */
  maxAppendBytes: { key: 'raft.max_append_bytes', type: 'size', default: MiB },
  /** Maximum appends in flight to one follower. Default 64. */
  maxInflightAppends: { key: 'raft.max_inflight_appends', type: 'count', default: 64 },
  /**
   * Maximum bytes in flight to one follower. A node also keeps its proposed but unapplied commands within a quarter of
   * this limit; further commands wait in its queue. Default 16 MiB.
   */
  maxInflightBytes: { key: 'raft.max_inflight_bytes', type: 'size', default: 16 * MiB },
  /** One append at a time. Default false. */
  disablePipeline: { key: 'raft.disable_pipeline', type: 'flag', default: false },
  /** Proposals are rejected with `RAFT_OVERLOADED` while more than this is uncommitted. Default 64 MiB. */
  maxUncommittedBytes: { key: 'raft.max_uncommitted_bytes', type: 'size', default: 64 * MiB },
  /** Larger commands are rejected with `RAFT_COMMAND_TOO_LARGE`. Default 1 MiB. */
  maxCommandBytes: { key: 'raft.max_command_bytes', type: 'size', default: MiB },
  /** Maximum pending calls of `apply`; more are rejected with `RAFT_OVERLOADED`. Default 100 000. */
  maxPendingProposals: { key: 'raft.max_pending_proposals', type: 'count', default: 100_000 },
  /**
   * Keeps at most about a second of work for the state machine in the log, so that reads and locks outlast a spike of slow
   * commands, and its excess is rejected. The rest of a burst waits in its node's queue, and ends with that node. This
   * node's synchronous queries also take turns with other work. `false` on one reachable member lifts the limit for all.
   * Default true.
   */
  limitApplyBacklog: { key: 'raft.limit_apply_backlog', type: 'flag', default: true, live: true },
  /** Maximum proposals batched into one write. Default 4096. */
  replicationBatchSize: { key: 'raft.replication_batch_size', type: 'count', default: 4_096 },
  /** Maximum time that the leader delays a proposal to batch it with later ones. Default 0: no delay. */
  maxBatchDelayMs: { key: 'storage.max_batch_delay', type: 'duration', default: 0, min: 0, live: true },
  /** The most memory for committed entries that are yet to be applied or sent to a follower. Default 64 MiB. */
  logCacheBytes: { key: 'raft.log_cache_size', type: 'size', default: 64 * MiB, min: 0 },
  /**
   * Entries since the last snapshot that trigger a new one; 0 turns off both this and the size trigger. Default 10 000.
   * The log must also have grown: see `snapshotMinBytes`.
   */
  snapshotThreshold: { key: 'raft.snapshot_threshold', type: 'count', default: 10_000, min: 0, live: true },
  /**
   * How much the log must grow before `snapshotThreshold` applies. Raise it for fewer snapshots. Default 64 MiB, or 0
   * if `snapshotThreshold` is below its default.
   *
   * The required growth is this value or the size of the last snapshot, whichever is larger. Once the log has 8,192 new
   * batches, each batch counts as at least 8 KiB, so that single writes do not make a restart slow. A snapshot is taken
   * regardless of the entry count at twice that growth, or once the entries have taken 2 s to apply for each 64 MiB of
   * the required growth.
   */
  snapshotMinBytes: { key: 'raft.snapshot_min_bytes', type: 'size', default: 64 * MiB, min: 0, live: true },
  /** A snapshot is also taken after this long, if there are new entries; 0 turns this off. Default 30 minutes. */
  snapshotIntervalMs: { key: 'raft.snapshot_interval', type: 'duration', default: 30 * minute, min: 0, live: true },
  /** Bytes of one chunk of a snapshot, on disk and in a message. Default 1 MiB. */
  snapshotChunkBytes: { key: 'raft.snapshot_chunk_size', type: 'size', default: MiB, live: true },
  /** Rate limit for sending a snapshot to one follower; 0 means no limit. Default 0. */
  snapshotBytesPerSecond: { key: 'raft.snapshot_rate_limit', type: 'size', default: 0, min: 0, live: true },
  /** Entries kept after a snapshot, so that a slightly lagging follower can catch up from the log. Default 10 000. */
  trailingLogs: { key: 'raft.trailing_logs', type: 'count', default: 10_000, min: 0, live: true },
  /** Maximum bytes of log kept after a snapshot, even if a live follower needs more, except with checkpoints. Default 64 MiB. */
  trailingBytes: { key: 'raft.trailing_bytes', type: 'size', default: 64 * MiB, min: 0, live: true },
  /**
   * How often to compact the entries that were kept for a lagging follower. 0 turns off all compaction, so the log
   * grows without bound. Default one hour.
   */
  compactionIntervalMs: { key: 'advanced.compaction_interval', type: 'duration', default: 60 * minute, min: 0 },
  /** A client session expires after this long without activity, in cluster time. Default one hour. */
  sessionTtlMs: { key: 'raft.session_ttl', type: 'duration', default: 60 * minute },
  /** Default deadline of `apply`. Default 30 000. */
  applyTimeoutMs: { key: 'raft.apply_timeout', type: 'duration', default: 30_000, live: true },
  /** Default deadline of reads. Default 10 000. */
  readTimeoutMs: { key: 'raft.read_timeout', type: 'duration', default: 10_000, live: true },
  /** Default deadline of membership changes and transfers. Default 30 000. */
  membershipTimeoutMs: { key: 'raft.membership_timeout', type: 'duration', default: 30_000, live: true },
  /** Default deadline of `snapshot`. Default 300 000. */
  snapshotTimeoutMs: { key: 'raft.snapshot_timeout', type: 'duration', default: 5 * minute, live: true },
  /**
   * How often a running node raises its boot epoch. A copy of its data that is older than this is always detected. 0:
   * only at each start. Default 10 minutes.
   */
  identityRenewalMs: { type: 'duration', default: 10 * minute, min: 0 },
  /**
   * Rate at which the log and the latest snapshot are re-read, to detect corruption while the other members can still
   * repair it. Each read counts as at least 64 KiB; 0 turns this off. Default 1 MiB.
   */
  scrubBytesPerSecond: { type: 'size', default: MiB, min: 0, live: true },
  /**
   * Commands are rejected with `RAFT_STORAGE_UNAVAILABLE` while less than this is free on the disk, so that compaction and
   * membership changes have room. At most a quarter of the disk; 0 turns it off. Default 128 MiB.
   */
  diskReserveBytes: { key: 'storage.disk_reserve', type: 'size', default: 128 * MiB, min: 0, live: true },
  /**
   * `false`: writes survive a crash of the process but not of the machine. Logs a warning. Only SQLite gets faster: the
   * other stores sync every batch unless their own `sync` is false. Default true.
   */
  syncWrites: { key: 'storage.sync_writes', type: 'flag', default: true },
  /**
   * Memory limit for the log, its queues and messages in flight. Proposals are rejected with `RAFT_OVERLOADED` at 90 %
   * of it, and above it the node's health is `degraded`. Default 1 GiB.
   */
  maxMemoryBytes: { key: 'advanced.max_memory_usage', type: 'size', default: 1024 * MiB, live: true },
  /** Interval between health checks; 0 runs them only when `healthCheck()` is called. Default 10 000. */
  healthCheckIntervalMs: { key: 'health.check_interval', type: 'duration', default: 10_000, min: 0, live: true },
  /** A health check that takes longer has failed. Default 5 000. */
  healthCheckTimeoutMs: { key: 'health.timeout', type: 'duration', default: 5_000, live: true },
  /** Consecutive failed rounds of checks before the node is `unhealthy`. Default 3. */
  unhealthyThreshold: { key: 'health.unhealthy_threshold', type: 'count', default: 3, live: true },
  /** Consecutive passed rounds before an `unhealthy` node is healthy again. Default 2. */
  healthyThreshold: { key: 'health.healthy_threshold', type: 'count', default: 2, live: true },
  /** How long a learner must be healthy before it is promoted automatically; 0 means no wait. Default 10 000. */
  stabilizationTimeMs: { key: 'autopilot.stabilization_time', type: 'duration', default: 10_000, min: 0, live: true },
  /** A learner that is further behind than this is not healthy. Entries in transit do not count. Default 250 entries. */
  maxTrailingEntries: { key: 'autopilot.max_trailing_entries', type: 'count', default: 250, live: true },
  /** A learner whose heartbeat response is overdue by more than this is not healthy. Default 200. */
  lastContactThresholdMs: { key: 'autopilot.last_contact_threshold', type: 'duration', default: 200, live: true },
  /**
   * Whether the leader removes dead members: `failed`, and without contact for `autoRemoveAfterMs`. It never removes
   * more than the cluster can tolerate. Default false.
   */
  deadServerCleanup: { key: 'autopilot.dead_server_cleanup', type: 'flag', default: false, live: true },
  /**
   * Set this long enough for a reboot. 0: a member is removed as soon as its status is `failed`. Default 30 minutes.
   */
  autoRemoveAfterMs: { key: 'autopilot.auto_remove_after', type: 'duration', default: 30 * minute, min: 0, live: true },
  /** Dead or leaving members are not removed if fewer voters than this would remain. Default 3. */
  minQuorum: { key: 'autopilot.min_quorum', type: 'count', default: 3, min: 0, live: true },
  /**
   * The leader promotes a learner by itself only while there are fewer voters than this, so that new members which crash
   * cannot take the majority. Give all members the same number, above `minQuorum` and 1. Default 0: no limit.
   */
  maxVoters: { key: 'autopilot.max_voters', type: 'count', default: 0, min: 0, live: true },
  /** Window of the rates and percentiles in `stats()`: they cover one to two periods. Default 15 000. */
  statsPeriodMs: { key: 'observability.metrics.collection_interval', type: 'duration', default: 15_000, live: true },
  /** Logs every message at level `debug`. Default false. */
  logRaftDetails: { key: 'observability.logging.log_raft_details', type: 'flag', default: false, live: true },
} as const satisfies Record<string, TuningOption<number> | TuningOption<boolean>>;

type Table = typeof tuningOptions;
type Values = { readonly [Name in keyof Table]: Table[Name]['type'] extends 'flag' ? boolean : number };

/** Tuning options of a node. Each has a default. Durations are in milliseconds, sizes in bytes. Sizes and counts are rounded up. */
export interface RaftTuning extends Values {}

/** The value of one option, before and after. */
export interface OptionChange {
  readonly from: RaftTuning[keyof RaftTuning];
  readonly to: RaftTuning[keyof RaftTuning];
}

/** The changed options by name, including defaults that are derived from a changed option. */
export type OptionChanges = { readonly [K in keyof RaftTuning]?: OptionChange };

/** The rows of `tuningOptions` as a list. */
export const tuningEntries = Object.entries(tuningOptions) as readonly (readonly [keyof RaftTuning, TuningOption])[];

/** The defaults of all tuning options. */
export const defaultTuning = column((option) => option.default) as RaftTuning;

/**
 * The default of `snapshotMinBytes`. A lowered threshold asks for more snapshots, which the usual minimum would prevent.
 */
export function defaultSnapshotMinBytes(threshold: number = defaultTuning.snapshotThreshold): number {
  return threshold > 0 && threshold < defaultTuning.snapshotThreshold ? 0 : defaultTuning.snapshotMinBytes;
}

/** Which options a running node can change. The others need a restart. */
export const isHotOption = column((option) => option.live === true);

function column<T>(cellOf: (option: TuningOption) => T): Readonly<Record<keyof RaftTuning, T>> {
  const cells = tuningEntries.map(([name, option]) => [name, cellOf(option)]);
  return Object.freeze(Object.fromEntries(cells));
}
