/**
 * - `gauge`: read at each scrape.
 * - `counter`: only grows. It is read from the node's statistics, or counted from its events.
 * - `histogram`: counts observations in buckets.
 */
export type MetricType = 'gauge' | 'counter' | 'histogram';

export interface MetricDefinition {
  readonly type: MetricType;
  readonly help: string;
  /** Labels in addition to `cluster` and `node`, which every metric has. */
  readonly labels?: readonly string[];
  /** Every value of the first label, if known in advance. */
  readonly values?: readonly string[];
  readonly buckets?: readonly number[];
  /** A per-peer metric or a histogram: omitted with `detailed: false`. */
  readonly detailed?: true;
}

const seconds = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const entries = [1, 4, 16, 64, 256, 1_024, 4_096];
const bytes = [256, 1_024, 4_096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304];

const timed = (help: string, labels?: readonly string[]): MetricDefinition => {
  return { type: 'histogram', help, buckets: seconds, detailed: true, ...(labels && { labels }) };
};
const gauge = (help: string): MetricDefinition => ({ type: 'gauge', help });
const counter = (help: string, ...labels: readonly string[]): MetricDefinition => {
  return labels.length === 0 ? { type: 'counter', help } : { type: 'counter', help, labels };
};
const perPeer = (type: 'gauge' | 'counter', help: string): MetricDefinition => {
  return { type, help, labels: ['peer'], detailed: true };
};

const byConsistency = { labels: ['consistency'], values: ['linearizable', 'lease', 'bounded', 'local'] } as const;

/** Every metric, by its name without the prefix. */
export const metrics = {
  cluster_size: gauge('Voters in the configuration.'),
  cluster_healthy_nodes: gauge('Voters in contact with the leader; only on the leader.'),
  // Scrape configurations often add a label `zone` for the target itself.
  zone_voters: {
    type: 'gauge',
    help: 'Voters in each zone that has a member; only on the leader, and only if members have a zone.',
    labels: ['member_zone'],
  },
  is_leader: gauge('1 on the leader, else 0.'),
  has_quorum: gauge('1 while this node belongs to a working quorum, else 0.'),
  term: gauge('The current term.'),
  commit_index: gauge('The index of the last entry known to be committed.'),
  last_applied: gauge('The index of the last applied entry.'),
  log_size: gauge('Bytes of the log on this node.'),
  log_entries: gauge('Entries of the log on this node.'),
  operations_total: counter('Commands that the state machine has applied, without the replay after a start.'),
  operations_failed_total: counter('Commands that the state machine has rejected, without the replay after a start.'),
  timers_failed_total: counter(
    "Runs of a definition's timers whose command was rejected, without the replay after a start.",
  ),
  operation_duration_seconds: timed('Latency of apply; one sample per batch, for its slowest command.'),
  leader_elections_total: counter('Elections that this node has won.'),
  leader_election_duration_seconds: timed('Time from the election timeout to the end of the election.'),
  leader_changes_total: counter('Leader changes seen by this node.'),
  snapshots_total: counter('Snapshots that were taken or installed.'),
  snapshots_failed_total: counter('Snapshots that have failed.'),
  snapshot_duration_seconds: timed('How long a snapshot took.'),
  snapshot_bytes: gauge('Bytes of the latest snapshot.'),
  replication_lag_entries: perPeer('gauge', 'Entries that the peer is behind; only on the leader.'),
  replication_rtt_seconds: timed('Time from sending entries to their acknowledgement.', ['peer']),
  last_contact_seconds: perPeer('gauge', 'Time since the last message from the peer.'),
  append_batch_entries: {
    type: 'histogram',
    help: 'Entries in one message to a follower.',
    buckets: entries,
    detailed: true,
  },
  storage_sync_seconds: timed('How long the storage took to make one write durable.'),
  storage_batch_bytes: { type: 'histogram', help: 'Bytes of entries in one write.', buckets: bytes, detailed: true },
  apply_duration_seconds: timed('How long the state machine took for one batch.'),
  proposals_pending: gauge('Pending apply requests.'),
  uncommitted_bytes: gauge('Bytes that this leader has appended and that are not committed.'),
  state_bytes: gauge(
    'The size of the state, as its quota counts it. Only for a state machine with a quota, such as the map.',
  ),
  quota_bytes: gauge('The size above which the state does not grow.'),
  disk_used_ratio: gauge("The share of the store's disk that is in use, from 0 to 1. Not for PostgreSQL."),
  proposals_rejected_total: counter('Apply requests that failed.', 'reason'),
  reads_total: { ...counter('Successful reads.'), ...byConsistency },
  read_duration_seconds: { ...timed('Latency of reads.'), ...byConsistency },
  transport_messages_total: { ...counter('Messages between nodes.', 'direction', 'type'), detailed: true },
  transport_bytes_total: { ...counter('Bytes of messages between nodes.', 'direction', 'type'), detailed: true },
  transport_reconnects_total: perPeer('counter', 'Reconnections to the peer.'),
  circuit_state: perPeer('gauge', 'Circuit breaker for bulk traffic to the peer: 0 closed, 1 half-open, 2 open.'),
  event_loop_delay_seconds: gauge('Recent event-loop delay, p99.'),
  config_changes_total: counter('Committed membership changes seen by this node.'),
  sessions: gauge('Client sessions that are open.'),
  sync_writes: gauge('1 while writes wait for the disk; 0 means that a power cut can lose acknowledged ones.'),
  health_status: {
    type: 'gauge',
    help: 'What a health check has found: 0 healthy, 1 degraded, 2 unhealthy.',
    labels: ['check'],
  },
  build_info: { type: 'gauge', help: 'Always 1; the version is a label.', labels: ['version'] },
  machine_version: {
    type: 'gauge',
    help: "The cluster's version of a state machine; 0 until it starts, usually with its first command.",
    labels: ['machine'],
  },
  machine_member_version: {
    type: 'gauge',
    help: "The version of a state machine in a member's code; 0 if it has none. Absent while the member is not reached.",
    labels: ['machine', 'member'],
  },
  machine_held_back: {
    type: 'gauge',
    help: '1 while the member keeps the cluster from the latest version of a state machine, else 0.',
    labels: ['machine', 'member'],
  },
  queue_jobs: { type: 'gauge', help: 'Jobs that are waiting, delayed, active or dead.', labels: ['queue', 'state'] },
  queue_oldest_job_age_seconds: {
    type: 'gauge',
    help: 'For how long the oldest waiting job has been due; 0 while the queue is paused.',
    labels: ['queue'],
  },
  queue_held_jobs: { type: 'gauge', help: 'Jobs that wait behind a dead letter of their group.', labels: ['queue'] },
  queue_failures_total: { type: 'counter', help: 'Attempts that have failed.', labels: ['queue'] },
  queue_evictions_total: {
    type: 'counter',
    help: 'Results and own ids that a full map has evicted before the end of their retention.',
    labels: ['queue', 'part'],
  },
  cron_overdue_seconds: {
    type: 'gauge',
    help: 'For how long a tick has been due without being claimed; 0 while the schedule is paused.',
    labels: ['schedule'],
  },
  cron_missed_ticks_total: { type: 'counter', help: 'Ticks that were left out.', labels: ['schedule'] },
  cron_failures_total: { type: 'counter', help: 'Runs that have failed or were interrupted.', labels: ['schedule'] },
} as const satisfies Record<string, MetricDefinition>;

export type MetricName = keyof typeof metrics;

/** Names from Forge's consensus extension that break Prometheus conventions. They are exported only with `goNames`. */
export const aliases = {
  operations_failed: gauge('The same as operations_failed_total.'),
  operations_per_sec: gauge('Recent rate of applied commands, per second.'),
} as const satisfies Record<string, MetricDefinition>;
