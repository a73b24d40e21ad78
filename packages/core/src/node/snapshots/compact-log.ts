import { RaftError } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import type { Snapshots } from './snapshots.js';

interface CompactionParts extends ContextWith<'driver' | 'conditions' | 'applied'> {
  readonly snapshots: Snapshots;
}

/** Takes a snapshot, and resolves when the log before it is removed from disk. */
export async function compactLog(parts: CompactionParts): Promise<void> {
  const { replica, driver, conditions, options } = parts;
  if (options.compactionIntervalMs === 0) return;
  const late = (): RaftError => new RaftError('RAFT_COMPACTION_FAILED', 'the log was not compacted in time');
  // After a start the log is still being applied, and a snapshot would replace only a part of it.
  const { lastIndex } = replica.log;
  const isApplied = (): boolean => parts.applied.current >= Math.min(lastIndex, replica.log.lastIndex);
  await conditions.until(isApplied, late, 2 * options.electionTimeoutMaxMs).catch((error: RaftError) => {
    if (error.code !== 'RAFT_COMPACTION_FAILED') throw error;
  });
  const { index } = await parts.snapshots.snapshotter.take();
  driver.input(() => replica.compact(index));
  await conditions.until(
    () => replica.log.start.index >= index && !replica.writes.hasCompaction && !replica.writes.writing,
    late,
    options.snapshotTimeoutMs,
  );
}
