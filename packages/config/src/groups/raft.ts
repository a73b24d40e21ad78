import { type GroupConfig, group, key } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';
import { flag, list, word } from '../schema/value-type.js';

export const raft = group('Elections, replication, snapshots, and the limits of each.', {
  ...tuningKeys('raft', {
    heartbeat_interval: 'The interval between heartbeats of the leader.',
    election_timeout_min:
      'A follower campaigns after receiving nothing from a leader for a random time between this value and `election_timeout_max`.',
    election_timeout_max:
      'The upper bound of the election timeout. Also roughly how long a cluster has no leader after its leader falls silent.',
  }),
  skip_entries: key(
    'Commands that are rejected without being applied, each as `INDEX:TERM` from the error that it caused. A last resort: ' +
      'set the same list on every member.',
    list(word('INDEX:TERM, such as 17:3', /^[1-9]\d*:[1-9]\d*$/)),
    [],
  ),
  check_replay: key(
    'After a crash, refuses to start if your own state machine replays the log to another state than before, as ' +
      'it does after a change of its code. False accepts whatever the replay gives.',
    flag(),
    true,
  ),
  ...tuningKeys('raft', {
    snapshot_interval: 'The interval between snapshots, if there are new entries. 0 turns timed snapshots off.',
    snapshot_threshold: 'Entries since the last snapshot that trigger a new snapshot. 0 turns this trigger off.',
    snapshot_min_bytes: {
      about:
        'How much the log must grow before `snapshot_threshold` applies. Raise it for fewer snapshots. ' +
        'See [When a snapshot is taken](stores.md#when-a-snapshot-is-taken).',
      otherwise: '64MiB, or 0 if `snapshot_threshold` is below its default',
    },
    snapshot_chunk_size: { about: 'Bytes of a snapshot in one message and one record on disk.', min: 1_024 },
    snapshot_rate_limit: 'Bytes of snapshots sent per second to one node. 0 is no limit.',
    trailing_logs: 'Entries kept after a snapshot, so that a follower a little behind needs no snapshot.',
    trailing_bytes: 'Bytes kept after a snapshot at most, also for a live follower that still needs them.',
    log_cache_size:
      'Memory for committed entries that are yet to be applied or sent to a follower; at most a quarter of `advanced.max_memory_usage`.',
    max_append_entries: 'The maximum entries per message.',
    max_append_bytes: 'The maximum bytes of entries per message; a larger command is sent alone.',
    max_inflight_appends: 'The maximum in-flight messages per follower.',
    max_inflight_bytes: 'The maximum in-flight bytes per follower.',
    max_uncommitted_bytes:
      'Above this many uncommitted bytes, proposals are rejected with `RAFT_OVERLOADED`, which is retryable.',
    max_command_bytes:
      "A larger command is rejected with `RAFT_COMMAND_TOO_LARGE`. While this key has its default, a write through etcd's protocol may have twice as much.",
    max_pending_proposals:
      'Above this many pending requests, proposals are rejected with `RAFT_OVERLOADED`, which is retryable.',
    limit_apply_backlog:
      'Keeps at most about a second of work in the log, so that reads and locks outlast a spike of slow commands. ' +
      '`false` on one reachable member turns the limit off for all. See [Slow commands](limits.md#slow-commands).',
    apply_timeout: 'The default timeout of `apply`.',
    read_timeout: 'The default timeout of reads.',
    membership_timeout: 'The default timeout of membership changes and leadership transfers.',
    snapshot_timeout: 'The default timeout of `snapshot`.',
    session_ttl: {
      about: 'A client session expires after being idle for this long, in cluster time.',
      // It is not a timer, so it may exceed the longest timer.
      max: 365 * 86_400_000,
    },
    replication_batch_size: 'The maximum proposals batched into one write.',
    leader_lease_timeout: {
      about:
        'The leader lease: how long after contact with a quorum a leader may assume that it is the only one. See `advanced.enable_leased_reads`.',
      otherwise: '0.9 × `election_timeout_min`',
    },
    max_clock_drift: 'The maximum difference between the clock rates of two nodes; it shortens leases.',
    pre_vote: 'Pre-vote: check that an election can be won before disrupting a leader.',
    check_quorum: 'A leader that has lost contact with a quorum steps down.',
    disable_pipeline: 'Send a follower one message at a time.',
  }),
});

export type RaftConfig = GroupConfig<typeof raft>;
