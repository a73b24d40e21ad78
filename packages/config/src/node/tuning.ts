import { messageOverheadBytes } from '@raft/base/internal';
import type { OptionChanges, RaftTuning } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';
import { valueIn, withValues } from './changes.js';
import { optionKeys } from './option-keys.js';

type Option = keyof RaftTuning;

/** The tuning options of `RaftNode` for a configuration. */
export function tuningOf(config: ResolvedConfig): Partial<RaftTuning> {
  const { raft, health, storage, advanced, transport } = config;
  const values = optionKeys.map(([option, key]) => [option, valueIn(config, key)]);
  return {
    ...Object.fromEntries(values.filter(([, value]) => value !== undefined)),
    maxAppendBytes: Math.min(raft.max_append_bytes, transport.max_message_size - messageOverheadBytes),
    // The log cache counts towards the memory limit.
    logCacheBytes: Math.min(raft.log_cache_size, Math.floor(advanced.max_memory_usage / 4)),
    replicationBatchSize: Math.min(raft.replication_batch_size, storage.max_batch_size),
    ...(!health.enabled && { healthCheckIntervalMs: 0 }),
    ...(!advanced.enable_auto_compaction && { compactionIntervalMs: 0 }),
    ...(!advanced.enable_auto_snapshot && { snapshotThreshold: 0, snapshotIntervalMs: 0 }),
  };
}

/** The configuration with the changes of `updateConfig`, for options that have a key. */
export function withOptions(config: ResolvedConfig, changes: OptionChanges): ResolvedConfig {
  const changed = optionKeys.filter(([option]) => changes[option] !== undefined);
  return withValues(config, new Map(changed.map(([option, key]) => [key, changes[option]?.to])));
}

/** The options that differ between two configurations, with the values of the second; undefined stands for the default. */
export function changedTuning(before: ResolvedConfig, after: ResolvedConfig): Partial<RaftTuning> {
  const old = tuningOf(before);
  const next = tuningOf(after);
  const options = [...new Set([...Object.keys(old), ...Object.keys(next)])] as Option[];
  // The cache is sized once, when the node is created.
  const isOther = (name: Option): boolean => old[name] !== next[name] && name !== 'logCacheBytes';
  return Object.fromEntries(options.filter(isOther).map((name) => [name, next[name]]));
}
