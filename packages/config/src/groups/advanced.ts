import { defaultTuning as defaults } from '@raft/core';
import { type GroupConfig, group, key, optionalKey } from '../schema/key.js';
import { duration, flag, size } from '../schema/value-type.js';

export const advanced = group('Settings that rarely need changing.', {
  enable_auto_snapshot: key(
    'Take snapshots by the rules of `raft.snapshot_…`. `false`: only on request.',
    flag(),
    true,
    {
      live: true,
    },
  ),
  enable_auto_compaction: key(
    'Remove log entries that a snapshot covers. `false`: the log grows without limit.',
    flag(),
    true,
  ),
  compaction_interval: key(
    'How often to remove entries that were retained after a snapshot for a lagging node.',
    duration({ min: 1 }),
    defaults.compactionIntervalMs,
  ),
  max_memory_usage: key(
    'The memory limit for the log, queues and in-flight messages. Near it, proposals are rejected; above it, the node is degraded.',
    size({ min: 1_024 * 1_024 }),
    defaults.maxMemoryBytes,
  ),
  enable_read_index: key(
    '`false`: linearizable reads go through the log, as writes do.',
    flag(),
    defaults.enableReadIndex,
  ),
  enable_leased_reads: key(
    'Allow `lease` reads, which need no quorum round trip while the leader holds its lease. They rely on bounded clock drift.',
    flag(),
    defaults.enableLeasedReads,
  ),
  require_config: key('Refuse to start when the configuration file is missing.', flag(), false),
  disk_stall_timeout: optionalKey(
    'A leader whose storage does not finish a write for this long steps down.',
    duration({ min: 1 }),
    {
      otherwise: '`raft.election_timeout_max`',
    },
  ),
  loop_stall_timeout: optionalKey(
    'A leader whose event loop was blocked for this long steps down.',
    duration({ min: 1 }),
    {
      otherwise: '`raft.election_timeout_max`',
    },
  ),
});

export type AdvancedConfig = GroupConfig<typeof advanced>;
