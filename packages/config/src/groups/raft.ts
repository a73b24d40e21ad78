import { defaultTuning as defaults } from '@raft/core';
import { type GroupConfig, group, key, optionalKey } from '../schema/key.js';
import { count, duration, flag, ratio, size } from '../schema/value-type.js';

export const raft = group('Elections, replication, snapshots, and the limits of each.', {
  heartbeat_interval: key('How often a leader is heard from.', duration({ min: 1 }), defaults.heartbeatIntervalMs),
  election_timeout_min: key(
    'A follower that hears no leader for a random time between this and `election_timeout_max` stands for election.',
    duration({ min: 1 }),
    defaults.electionTimeoutMinMs,
  ),
  election_timeout_max: key(
    'The upper end of that time. Also how long a cluster is without a leader after one has died, roughly.',
    duration({ min: 1 }),
    defaults.electionTimeoutMaxMs,
  ),
  snapshot_interval: key(
    'After this time a snapshot is taken, when there is anything new. 0 turns this off.',
    duration(),
    defaults.snapshotIntervalMs,
  ),
  snapshot_threshold: key(
    'Entries since the last snapshot that call for a new one. 0 turns this off.',
    count(),
    defaults.snapshotThreshold,
  ),
  snapshot_min_bytes: key(
    'The threshold is ignored until the log since the last snapshot exceeds this, and the size of that snapshot. Twice as much triggers a snapshot by itself.',
    size(),
    defaults.snapshotMinBytes,
  ),
  snapshot_chunk_size: key(
    'Bytes of a snapshot in one message and one record on disk.',
    size({ min: 1_024 }),
    defaults.snapshotChunkBytes,
  ),
  snapshot_rate_limit: key(
    'Bytes of snapshots sent per second to one node. 0 is no limit.',
    size(),
    defaults.snapshotBytesPerSecond,
  ),
  trailing_logs: key(
    'Entries kept after a snapshot, so that a follower a little behind needs no snapshot.',
    count(),
    defaults.trailingLogs,
  ),
  trailing_bytes: key(
    'Bytes kept after a snapshot at most, also for a live follower that still needs them.',
    size(),
    defaults.trailingBytes,
  ),
  log_cache_size: key(
    'Recent entries kept in memory, in at most a quarter of `advanced.max_memory_usage`.',
    size(),
    defaults.logCacheBytes,
  ),
  max_append_entries: key('Entries in one message.', count({ min: 1 }), defaults.maxAppendEntries),
  max_append_bytes: key(
    'Bytes of entries in one message; one larger command still goes, alone.',
    size({ min: 1 }),
    defaults.maxAppendBytes,
  ),
  max_inflight_appends: key('Messages on their way to one follower.', count({ min: 1 }), defaults.maxInflightAppends),
  max_inflight_bytes: key('Bytes on their way to one follower.', size({ min: 1 }), defaults.maxInflightBytes),
  max_uncommitted_bytes: key(
    'Past this many bytes that are not committed, proposals are refused with `RAFT_OVERLOADED`; trying again helps.',
    size({ min: 1 }),
    defaults.maxUncommittedBytes,
  ),
  max_command_bytes: key(
    'A larger command is refused with `RAFT_COMMAND_TOO_LARGE`.',
    size({ min: 1 }),
    defaults.maxCommandBytes,
  ),
  max_pending_proposals: key(
    'Past this many calls that wait, proposals are refused with `RAFT_OVERLOADED`; trying again helps.',
    count({ min: 1 }),
    defaults.maxPendingProposals,
  ),
  apply_timeout: key(
    'How long `apply` waits unless the call says otherwise.',
    duration({ min: 1 }),
    defaults.applyTimeoutMs,
  ),
  read_timeout: key(
    'How long a read waits unless the call says otherwise.',
    duration({ min: 1 }),
    defaults.readTimeoutMs,
  ),
  membership_timeout: key(
    'How long a change of members or a transfer of leadership may take unless the call says otherwise.',
    duration({ min: 1 }),
    defaults.membershipTimeoutMs,
  ),
  snapshot_timeout: key(
    'How long `snapshot` waits unless the call says otherwise.',
    duration({ min: 1 }),
    defaults.snapshotTimeoutMs,
  ),
  session_ttl: key(
    'A client session that was silent for so long is forgotten, by the clock of the cluster.',
    duration({ min: 1 }),
    defaults.sessionTtlMs,
  ),
  replication_batch_size: key('Proposals gathered for one write.', count({ min: 1 }), defaults.replicationBatchSize),
  leader_lease_timeout: optionalKey(
    'How long after a quorum was heard a leader may count on being the only one. See `advanced.enable_leased_reads`.',
    duration({ min: 1 }),
    { otherwise: '0.9 × `election_timeout_min`' },
  ),
  max_clock_drift: key(
    "By how much the speeds of two nodes' clocks may differ; shortens leases.",
    ratio(),
    defaults.maxClockDrift,
  ),
  pre_vote: key('Ask whether an election could be won before disturbing a leader.', flag(), defaults.preVote),
  check_quorum: key('A leader that has lost contact with a quorum steps down.', flag(), defaults.checkQuorum),
  disable_pipeline: key('Send a follower one message at a time.', flag(), defaults.disablePipeline),
});

export type RaftConfig = GroupConfig<typeof raft>;
