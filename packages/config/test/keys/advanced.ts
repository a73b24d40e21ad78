import type { AdvancedConfig } from '@raft/config';
import { loadConfig } from '@raft/config';
import { expect } from 'vitest';
import { after, Cluster } from '../support/cluster.js';
import { fileWith } from '../support/files.js';
import { outcomeOf } from '../support/outcome.js';
import { problemsOf } from '../support/problems.js';
import { WatchedStorage } from '../support/watched-storage.js';
import { handedOn, type Observations } from './observation.js';

export const advanced: Observations<AdvancedConfig> = {
  max_memory_usage: handedOn(
    { advanced: { max_memory_usage: '70MiB' } },
    ['node.maxMemoryBytes', 70 * 1_024 * 1_024],
    [
      'core/test/node/monitoring/watchdogs.test.ts',
      'rejects proposals before it is reached, and takes them again when there is room',
    ],
  ),
  loop_stall_timeout: handedOn(
    { advanced: { loop_stall_timeout: 70 } },
    ['node.loopStallTimeoutMs', 70],
    ['core/test/node/monitoring/watchdogs.test.ts', 'makes the leader step down before it answers a leased read'],
  ),
  enable_auto_compaction: handedOn(
    { advanced: { enable_auto_compaction: false } },
    ['node.compactionIntervalMs', 0],
    [
      'core/test/node/config/options.test.ts',
      'compacts the entries that were kept for a lagging follower, and 0 turns compaction off',
    ],
  ),
  compaction_interval: handedOn(
    { advanced: { compaction_interval: 70 } },
    ['node.compactionIntervalMs', 70],
    [
      'core/test/node/config/options.test.ts',
      'compacts the entries that were kept for a lagging follower, and 0 turns compaction off',
    ],
  ),
  enable_read_index: handedOn(
    { advanced: { enable_read_index: false } },
    ['node.enableReadIndex', false],
    ['core/test/node/config/options.test.ts', 'makes a linearizable read append an entry, and see all earlier writes'],
  ),

  enable_auto_snapshot: [
    'snapshots are taken without being asked for',
    async () => {
      for (const enable_auto_snapshot of [true, false]) {
        const raft = { snapshot_threshold: 5, snapshot_min_bytes: 0 };
        const node = await (await Cluster.of(1, { raft, advanced: { enable_auto_snapshot } })).leader();
        await node.applyMany([1, 2, 3, 4, 5, 6]);
        await after(100);
        expect(node.stats().snapshotIndex > 0).toBe(enable_auto_snapshot);
      }
    },
  ],
  enable_leased_reads: [
    'reads may rest on a lease',
    async () => {
      for (const enable_leased_reads of [true, false]) {
        const cluster = await Cluster.of(3, { advanced: { enable_leased_reads } });
        const leader = await cluster.leader();
        await leader.apply(1);
        const outcome = await outcomeOf(leader.read(null, { consistency: 'lease' }));
        expect(outcome === 'done').toBe(enable_leased_reads);
      }
    },
  ],
  require_config: [
    'a missing file is an error, unless it is false',
    async () => {
      const missing = `${fileWith('')}.gone`;
      const env = { RAFT_NODE_ID: 'a' };
      expect(await problemsOf(missing, { env })).toEqual([expect.objectContaining({ rule: 'exist' })]);
      const optional = await loadConfig([{ advanced: { require_config: false } }, missing], { env });
      expect(optional.missing).toEqual([missing]);
    },
  ],
  disk_stall_timeout: [
    'a leader whose storage hangs steps down after that time',
    async () => {
      for (const disk_stall_timeout of ['500ms', '1h']) {
        const storage = new WatchedStorage();
        const cluster = await Cluster.of(1, { advanced: { disk_stall_timeout } }, { storage });
        const leader = await cluster.leader();
        const release = storage.hang();
        leader.apply(1).catch(() => {});
        await after(5_000);
        expect(leader.isLeader).toBe(disk_stall_timeout === '1h');
        release();
      }
    },
  ],
};
