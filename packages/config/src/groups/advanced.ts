import { type GroupConfig, group, key } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';
import { flag } from '../schema/value-type.js';

export const advanced = group('Settings that rarely need changing.', {
  enable_auto_snapshot: key(
    'Take snapshots by the rules of `raft.snapshot_…`. `false`: only on request.',
    flag(),
    true,
    { live: true },
  ),
  enable_auto_compaction: key(
    'Remove log entries that a snapshot covers. `false`: the log grows without limit.',
    flag(),
    true,
  ),
  ...tuningKeys('advanced', {
    compaction_interval: {
      about: 'How often to remove entries that were retained after a snapshot for a lagging node.',
      min: 1,
    },
    max_memory_usage: {
      about:
        'The memory limit for the log, queues and in-flight messages. Near the limit, proposals are rejected; above the limit, the node is degraded.',
      min: 1_024 * 1_024,
    },
    enable_read_index: '`false`: linearizable reads go through the log, as writes do.',
    enable_leased_reads:
      'Allow `lease` reads, which need no quorum round trip while the leader holds its lease. Lease reads rely on bounded clock drift.',
  }),
  require_config: key(
    '`false`: skip a configuration file that is named but missing. Set it in another file, or by its variable.',
    flag(),
    true,
  ),
  ...tuningKeys('advanced', {
    disk_stall_timeout: {
      about: 'A leader whose storage does not finish a write for this long steps down.',
      otherwise: '`raft.election_timeout_max`',
    },
    loop_stall_timeout: {
      about: 'A leader whose event loop was blocked for this long steps down.',
      otherwise: '`raft.election_timeout_max`',
    },
  }),
});

export type AdvancedConfig = GroupConfig<typeof advanced>;
