import type { RaftTuning } from '../../api/tuning.js';

/**
 * One row of `tuningOptions`.
 * @internal
 */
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
 * Every tuning option; `RaftTuning` says what each means. `resolveOptions` derives five of the defaults from other
 * options, and their rows show the result for a node that sets none.
 * @internal
 */
export const tuningOptions = {
  heartbeatIntervalMs: { key: 'raft.heartbeat_interval', type: 'duration', default: 150, live: true },
  electionTimeoutMinMs: { key: 'raft.election_timeout_min', type: 'duration', default: 1_000, live: true },
  electionTimeoutMaxMs: { key: 'raft.election_timeout_max', type: 'duration', default: 2_000, live: true },
  preVote: { key: 'raft.pre_vote', type: 'flag', default: true },
  checkQuorum: { key: 'raft.check_quorum', type: 'flag', default: true },
  leaderStickinessMs: { key: 'election.leader_stickiness', type: 'duration', default: 1_000, min: 0, live: true },
  diskStallTimeoutMs: { key: 'advanced.disk_stall_timeout', type: 'duration', default: 2_000, live: true },
  loopStallTimeoutMs: { key: 'advanced.loop_stall_timeout', type: 'duration', default: 2_000, live: true },
  leaderLeaseTimeoutMs: { key: 'raft.leader_lease_timeout', type: 'duration', default: 900, live: true },
  maxClockDrift: { key: 'raft.max_clock_drift', type: 'ratio', default: 0.01, min: 0 },
  enableLeasedReads: { key: 'advanced.enable_leased_reads', type: 'flag', default: false },
  enableReadIndex: { key: 'advanced.enable_read_index', type: 'flag', default: true, live: true },
  stepDownOnRemove: { key: 'election.step_down_on_remove', type: 'flag', default: true },
  priorityElection: { key: 'election.priority_election', type: 'flag', default: false },
  priority: { key: 'election.priority', type: 'count', default: 0, min: 0, max: 100 },
  maxAppendEntries: { key: 'raft.max_append_entries', type: 'count', default: 4_096 },
  maxAppendBytes: { key: 'raft.max_append_bytes', type: 'size', default: MiB },
  maxInflightAppends: { key: 'raft.max_inflight_appends', type: 'count', default: 64 },
  maxInflightBytes: { key: 'raft.max_inflight_bytes', type: 'size', default: 16 * MiB },
  disablePipeline: { key: 'raft.disable_pipeline', type: 'flag', default: false },
  maxUncommittedBytes: { key: 'raft.max_uncommitted_bytes', type: 'size', default: 64 * MiB },
  maxCommandBytes: { key: 'raft.max_command_bytes', type: 'size', default: MiB },
  maxPendingProposals: { key: 'raft.max_pending_proposals', type: 'count', default: 100_000 },
  replicationBatchSize: { key: 'raft.replication_batch_size', type: 'count', default: 4_096 },
  maxBatchDelayMs: { key: 'storage.max_batch_delay', type: 'duration', default: 0, min: 0, live: true },
  logCacheBytes: { key: 'raft.log_cache_size', type: 'size', default: 64 * MiB, min: 0 },
  snapshotThreshold: { key: 'raft.snapshot_threshold', type: 'count', default: 10_000, min: 0, live: true },
  snapshotMinBytes: { key: 'raft.snapshot_min_bytes', type: 'size', default: 64 * MiB, min: 0, live: true },
  snapshotIntervalMs: { key: 'raft.snapshot_interval', type: 'duration', default: 30 * minute, min: 0, live: true },
  snapshotChunkBytes: { key: 'raft.snapshot_chunk_size', type: 'size', default: MiB, live: true },
  snapshotBytesPerSecond: { key: 'raft.snapshot_rate_limit', type: 'size', default: 0, min: 0, live: true },
  trailingLogs: { key: 'raft.trailing_logs', type: 'count', default: 10_000, min: 0, live: true },
  trailingBytes: { key: 'raft.trailing_bytes', type: 'size', default: 64 * MiB, min: 0, live: true },
  compactionIntervalMs: { key: 'advanced.compaction_interval', type: 'duration', default: 60 * minute, min: 0 },
  sessionTtlMs: { key: 'raft.session_ttl', type: 'duration', default: 60 * minute },
  applyTimeoutMs: { key: 'raft.apply_timeout', type: 'duration', default: 30_000, live: true },
  readTimeoutMs: { key: 'raft.read_timeout', type: 'duration', default: 10_000, live: true },
  membershipTimeoutMs: { key: 'raft.membership_timeout', type: 'duration', default: 30_000, live: true },
  snapshotTimeoutMs: { key: 'raft.snapshot_timeout', type: 'duration', default: 5 * minute, live: true },
  identityRenewalMs: { type: 'duration', default: 10 * minute, min: 0 },
  scrubBytesPerSecond: { type: 'size', default: MiB, min: 0, live: true },
  diskReserveBytes: { key: 'storage.disk_reserve', type: 'size', default: 128 * MiB, min: 0, live: true },
  syncWrites: { key: 'storage.sync_writes', type: 'flag', default: true },
  maxMemoryBytes: { key: 'advanced.max_memory_usage', type: 'size', default: 1024 * MiB, live: true },
  healthCheckIntervalMs: { key: 'health.check_interval', type: 'duration', default: 10_000, min: 0, live: true },
  healthCheckTimeoutMs: { key: 'health.timeout', type: 'duration', default: 5_000, live: true },
  unhealthyThreshold: { key: 'health.unhealthy_threshold', type: 'count', default: 3, live: true },
  healthyThreshold: { key: 'health.healthy_threshold', type: 'count', default: 2, live: true },
  stabilizationTimeMs: { key: 'autopilot.stabilization_time', type: 'duration', default: 10_000, min: 0, live: true },
  maxTrailingEntries: { key: 'autopilot.max_trailing_entries', type: 'count', default: 250, live: true },
  lastContactThresholdMs: { key: 'autopilot.last_contact_threshold', type: 'duration', default: 200, live: true },
  deadServerCleanup: { key: 'autopilot.dead_server_cleanup', type: 'flag', default: false, live: true },
  autoRemoveAfterMs: { key: 'autopilot.auto_remove_after', type: 'duration', default: 30 * minute, min: 0, live: true },
  minQuorum: { key: 'autopilot.min_quorum', type: 'count', default: 3, min: 0, live: true },
  statsPeriodMs: { key: 'observability.metrics.collection_interval', type: 'duration', default: 15_000, live: true },
  logRaftDetails: { key: 'observability.logging.log_raft_details', type: 'flag', default: false, live: true },
} as const satisfies { readonly [Name in keyof RaftTuning]-?: TuningOption<Required<RaftTuning>[Name]> };

/**
 * The rows of `tuningOptions` as a list.
 * @internal
 */
export const tuningEntries = Object.entries(tuningOptions) as readonly (readonly [keyof RaftTuning, TuningOption])[];

/** The defaults of all tuning options. */
export const defaultTuning = column((option) => option.default) as Required<RaftTuning>;

/**
 * Which options a running node can change. The others need a restart.
 * @internal
 */
export const isHotOption = column((option) => option.live === true);

function column<T>(cellOf: (option: TuningOption) => T): Readonly<Record<keyof RaftTuning, T>> {
  const cells = tuningEntries.map(([name, option]) => [name, cellOf(option)]);
  return Object.freeze(Object.fromEntries(cells));
}

/** The problem of each option whose value has the wrong type or is out of range. */
export function rangeProblems(tuning: RaftTuning): string[] {
  return tuningEntries.flatMap(([name, { default: standard, min, max = Infinity }]) => {
    const value: unknown = tuning[name];
    if (typeof value !== typeof standard) return `${name} must be a ${typeof standard}`;
    if (typeof value !== 'number') return [];
    if (!Number.isFinite(value) || (value <= 0 && value !== min)) return `${name} cannot be ${value}`;
    return value > max ? `${name} ${value} must be between 0 and ${max}` : [];
  });
}
