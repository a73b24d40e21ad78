import { isHotOption, type OptionChanges, type RaftTuning } from '@raft/core';
import { envelopeBytes } from '../rules/raft.js';
import type { ResolvedConfig } from '../schema/config.js';
import { renamed } from './renamed.js';

type Option = keyof RaftTuning;

/** The `RaftNode` option for each key, by group. */
const tables = {
  raft: {
    heartbeat_interval: 'heartbeatIntervalMs',
    election_timeout_min: 'electionTimeoutMinMs',
    election_timeout_max: 'electionTimeoutMaxMs',
    snapshot_interval: 'snapshotIntervalMs',
    snapshot_threshold: 'snapshotThreshold',
    snapshot_min_bytes: 'snapshotMinBytes',
    snapshot_chunk_size: 'snapshotChunkBytes',
    snapshot_rate_limit: 'snapshotBytesPerSecond',
    trailing_logs: 'trailingLogs',
    trailing_bytes: 'trailingBytes',
    log_cache_size: 'logCacheBytes',
    max_append_entries: 'maxAppendEntries',
    max_append_bytes: 'maxAppendBytes',
    max_inflight_appends: 'maxInflightAppends',
    max_inflight_bytes: 'maxInflightBytes',
    max_uncommitted_bytes: 'maxUncommittedBytes',
    max_command_bytes: 'maxCommandBytes',
    max_pending_proposals: 'maxPendingProposals',
    apply_timeout: 'applyTimeoutMs',
    read_timeout: 'readTimeoutMs',
    membership_timeout: 'membershipTimeoutMs',
    snapshot_timeout: 'snapshotTimeoutMs',
    session_ttl: 'sessionTtlMs',
    replication_batch_size: 'replicationBatchSize',
    leader_lease_timeout: 'leaderLeaseTimeoutMs',
    max_clock_drift: 'maxClockDrift',
    pre_vote: 'preVote',
    check_quorum: 'checkQuorum',
    disable_pipeline: 'disablePipeline',
  },
  election: {
    priority_election: 'priorityElection',
    priority: 'priority',
    step_down_on_remove: 'stepDownOnRemove',
    leader_stickiness: 'leaderStickinessMs',
  },
  autopilot: {
    stabilization_time: 'stabilizationTimeMs',
    max_trailing_entries: 'maxTrailingEntries',
    last_contact_threshold: 'lastContactThresholdMs',
    dead_server_cleanup: 'deadServerCleanup',
    auto_remove_after: 'autoRemoveAfterMs',
    min_quorum: 'minQuorum',
  },
  health: {
    check_interval: 'healthCheckIntervalMs',
    timeout: 'healthCheckTimeoutMs',
    unhealthy_threshold: 'unhealthyThreshold',
    healthy_threshold: 'healthyThreshold',
  },
  storage: {
    sync_writes: 'syncWrites',
    disk_reserve: 'diskReserveBytes',
    max_batch_delay: 'maxBatchDelayMs',
  },
  advanced: {
    max_memory_usage: 'maxMemoryBytes',
    compaction_interval: 'compactionIntervalMs',
    enable_read_index: 'enableReadIndex',
    enable_leased_reads: 'enableLeasedReads',
    disk_stall_timeout: 'diskStallTimeoutMs',
    loop_stall_timeout: 'loopStallTimeoutMs',
  },
} as const satisfies {
  readonly [G in keyof ResolvedConfig]?: Readonly<Partial<Record<keyof ResolvedConfig[G], Option>>>;
};

/** Each option with the full name of its key. */
export const optionKeys: readonly (readonly [string, string])[] = Object.entries(tables).flatMap(([group, table]) =>
  Object.entries(table).map(([key, option]) => [option, `${group}.${key}`] as const),
);

/** The tuning options of `RaftNode` for a configuration. */
export function tuningOf({
  raft,
  election,
  autopilot,
  health,
  storage,
  advanced,
  observability,
  transport,
}: ResolvedConfig): Partial<RaftTuning> {
  return {
    ...renamed(raft, tables.raft),
    ...renamed(election, tables.election),
    ...renamed(autopilot, tables.autopilot),
    ...renamed(health, tables.health),
    ...renamed(storage, tables.storage),
    ...renamed(advanced, tables.advanced),
    maxAppendBytes: Math.min(raft.max_append_bytes, transport.max_message_size - envelopeBytes),
    // The log cache counts towards the memory limit.
    logCacheBytes: Math.min(raft.log_cache_size, Math.floor(advanced.max_memory_usage / 4)),
    replicationBatchSize: Math.min(raft.replication_batch_size, storage.max_batch_size),
    statsPeriodMs: observability.metrics.collection_interval,
    logRaftDetails: observability.logging.log_raft_details,
    ...(!health.enabled && { healthCheckIntervalMs: 0 }),
    ...(!advanced.enable_auto_compaction && { compactionIntervalMs: 0 }),
    ...(!advanced.enable_auto_snapshot && { snapshotThreshold: 0, snapshotIntervalMs: 0 }),
  };
}

/** The option that a key becomes; undefined for the keys of other parts, and those that decide several options. */
export function optionOf(path: string): Option | undefined {
  const [group = '', key = ''] = path.split('.');
  const table: Readonly<Record<string, Option>> = Object.hasOwn(tables, group)
    ? tables[group as keyof typeof tables]
    : {};
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

/** The configuration with the changes of `updateConfig`, for options that have a key. */
export function withOptions(config: ResolvedConfig, changes: OptionChanges): ResolvedConfig {
  const groups = Object.entries(tables).map(([group, table]) => {
    const keys = Object.entries(table).flatMap(([key, option]) => {
      const change = changes[option as Option];
      return change === undefined ? [] : [[key, change.to]];
    });
    return [group, { ...config[group as keyof typeof tables], ...Object.fromEntries(keys) }];
  });
  return { ...config, ...Object.fromEntries(groups) };
}

/** Whether a key is an option that a running node can change. */
export function isHotKey(path: string): boolean {
  const option = optionOf(path);
  return option !== undefined && isHotOption[option];
}

/** The options that differ between two configurations, with the values of the second; undefined stands for the default. */
export function changedTuning(before: ResolvedConfig, after: ResolvedConfig): Partial<RaftTuning> {
  const [old, next] = [tuningOf(before), tuningOf(after)];
  const options = [...new Set([...Object.keys(old), ...Object.keys(next)])] as Option[];
  // The cache is sized once, when the node is created.
  const isOther = (name: Option): boolean => old[name] !== next[name] && name !== 'logCacheBytes';
  return Object.fromEntries(options.filter(isOther).map((name) => [name, next[name]]));
}
