import type { MetricName } from '@raft/observability/internal';
import type { StatusDocument } from '../../dist/http/status-routes.js';

/** What the test itself has asked of one process of a node. */
export interface Done {
  /** One after the other: each is a write by itself. */
  writes: number;
  /** Commands that the state machine refuses. */
  refused: number;
  linearizable: number;
  local: number;
  snapshots: number;
}

export const nothingDone = (): Done => ({ writes: 0, refused: 0, linearizable: 0, local: 0, snapshots: 0 });

/** What the node's own interfaces say. */
export interface NodeTruth {
  readonly status: StatusDocument;
  readonly checks: readonly { readonly name: string; readonly level: 'healthy' | 'degraded' | 'unhealthy' }[];
  readonly snapshotBytes: number | null;
  readonly done: Done;
}

/** Between which values a sample lies; with `labels`, the one of several. */
export interface Expected {
  readonly labels?: Readonly<Record<string, string>>;
  readonly least: number;
  readonly most: number;
}

const exactly = (value: number, labels?: Expected['labels']): Expected => ({
  least: value,
  most: value,
  ...(labels && { labels }),
});
const between = (least: number, most: number, labels?: Expected['labels']): Expected => ({
  least,
  most,
  ...(labels && { labels }),
});
const levels = { healthy: 0, degraded: 1, unhealthy: 2 };

/** What every metric has to be on a node while nothing is asked of the cluster: of histograms, the number of observations. */
export function truthOf({ status, checks, snapshotBytes, done }: NodeTruth): Record<MetricName, readonly Expected[]> {
  const { stats, cluster, nodeId } = status;
  const leads = cluster.leader === nodeId;
  const peers = cluster.nodes.filter(({ id }) => id !== nodeId);
  const onLeader = (expected: readonly Expected[]): readonly Expected[] => (leads ? expected : []);
  const upSeconds = stats.uptimeMs / 1_000;
  const calls = done.writes + done.refused;
  const elections = stats.leaderElections + stats.electionsFailed;
  const voters = cluster.nodes.filter(({ suffrage }) => suffrage === 'voter').length;
  const many = Number.POSITIVE_INFINITY;
  return {
    cluster_size: [exactly(voters)],
    cluster_healthy_nodes: onLeader([exactly(voters)]),
    // These members have no zones.
    zone_voters: [],
    is_leader: [exactly(leads ? 1 : 0)],
    has_quorum: [exactly(1)],
    term: [exactly(stats.term)],
    commit_index: [exactly(stats.lastLogIndex)],
    last_applied: [exactly(stats.lastLogIndex)],
    log_size: [exactly(stats.logSize)],
    log_entries: [exactly(stats.lastLogIndex - stats.firstLogIndex + 1)],
    operations_total: [exactly(stats.appliedOps - (stats.replayedOps ?? 0))],
    operations_failed_total: [exactly(stats.failedOps - (stats.replayedFailedOps ?? 0))],
    timers_failed_total: [exactly(0)],
    operation_duration_seconds: [exactly(calls)],
    leader_elections_total: [exactly(stats.leaderElections)],
    // Also those that ended because another node had won: each in a term of its own.
    leader_election_duration_seconds: [between(elections, stats.term)],
    leader_changes_total: [between(1, stats.term)],
    snapshots_total: [exactly(stats.snapshotsTotal)],
    snapshots_failed_total: [exactly(0)],
    snapshot_duration_seconds: [exactly(done.snapshots)],
    snapshot_bytes: snapshotBytes === null ? [] : [exactly(snapshotBytes)],
    replication_lag_entries: onLeader(peers.map(({ id: peer }) => exactly(0, { peer }))),
    replication_rtt_seconds: onLeader(peers.map(({ id: peer }) => between(1, stats.lastLogIndex, { peer }))),
    last_contact_seconds: peers.flatMap(({ id: peer, lastContactMs }) => {
      return lastContactMs === null ? [] : [between(0, upSeconds, { peer })];
    }),
    append_batch_entries: [between(leads ? 1 : 0, many)],
    storage_sync_seconds: [between(1, many)],
    storage_batch_bytes: [between(1, many)],
    apply_duration_seconds: [between(1, stats.lastApplied)],
    proposals_pending: [exactly(0)],
    uncommitted_bytes: [exactly(0)],
    // This cluster runs the map alone.
    machine_version: [],
    machine_member_version: [],
    machine_held_back: [],
    queue_jobs: [exactly(0)],
    queue_oldest_job_age_seconds: [exactly(0)],
    queue_failures_total: [exactly(0)],
    queue_held_jobs: [exactly(0)],
    queue_evictions_total: [exactly(0)],
    cron_overdue_seconds: [exactly(0)],
    cron_missed_ticks_total: [exactly(0)],
    cron_failures_total: [exactly(0)],
    state_bytes: [exactly(stats.stateBytes)],
    quota_bytes: [exactly(stats.quotaBytes)],
    // Other programs write to the same disk.
    disk_used_ratio: [between(stats.diskUsedRatio - 0.05, stats.diskUsedRatio + 0.05)],
    proposals_rejected_total: done.refused === 0 ? [] : [exactly(done.refused, { reason: 'RAFT_COMMAND_REJECTED' })],
    reads_total: [
      exactly(done.linearizable, { consistency: 'linearizable' }),
      exactly(done.local, { consistency: 'local' }),
    ],
    read_duration_seconds: [
      ...(done.linearizable === 0 ? [] : [exactly(done.linearizable, { consistency: 'linearizable' })]),
      ...(done.local === 0 ? [] : [exactly(done.local, { consistency: 'local' })]),
    ],
    transport_messages_total: [between(1, many, { direction: 'sent' }), between(1, many, { direction: 'received' })],
    transport_bytes_total: [between(1, many, { direction: 'sent' }), between(1, many, { direction: 'received' })],
    transport_reconnects_total: peers.map(({ id: peer }) => between(0, many, { peer })),
    circuit_state: peers.map(({ id: peer }) => exactly(0, { peer })),
    event_loop_delay_seconds: [between(0, upSeconds)],
    config_changes_total: [between(0, many)],
    sessions: [exactly(stats.sessions)],
    sync_writes: [exactly(stats.syncWrites ? 1 : 0)],
    health_status: checks.map(({ name: check, level }) => exactly(levels[level], { check })),
    build_info: [exactly(1, { version: cluster.nodes.find(({ id }) => id === nodeId)?.version ?? 'unknown' })],
  };
}
