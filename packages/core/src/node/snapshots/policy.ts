import type { RaftTuning } from '../../api/tuning.js';
import type { Replica } from '../../consensus/replica.js';

type Tuning = Pick<RaftTuning, 'snapshotThreshold' | 'snapshotMinBytes' | 'trailingLogs' | 'trailingBytes'>;

const MiB = 1024 * 1024;

/**
 * Whether the log has grown enough since the last snapshot to justify another: in both entries and bytes, or by twice
 * the bytes alone.
 */
export function wantsSnapshot(replica: Replica, applied: number, tuning: Tuning): boolean {
  if (tuning.snapshotThreshold === 0) return false;
  const { log } = replica;
  const lastIndex = log.snapshot?.index ?? 0;
  const leastBytes = Math.max(tuning.snapshotMinBytes, log.snapshot?.size ?? 0);
  // A minimum of 0 asks for snapshots by entries, not for one after every write.
  const aloneBytes = 2 * Math.max(leastBytes, tuning.snapshotMinBytes === 0 ? 64 * MiB : MiB / 8);
  const wanted = applied - lastIndex >= tuning.snapshotThreshold ? leastBytes : aloneBytes;
  // The first comparison spares most writes the search.
  if (log.sizes.bytes < wanted) return false;
  const unapplied = wanted === aloneBytes ? log.sizes.bytesAfter(applied) : 0;
  return log.sizes.bytesAfter(lastIndex) - unapplied >= wanted;
}

/**
 * How far the log may be compacted once a snapshot at `index` is durable. It keeps `trailingLogs` entries and those
 * that a live follower needs, both limited by `trailingBytes`.
 */
export function compactionTarget(replica: Replica, index: number, tuning: Tuning, liveAfter: number): number {
  let target = index - tuning.trailingLogs;
  for (const progress of replica.leadership?.progress.values() ?? []) {
    if (progress.lastContact < liveAfter) continue;
    target = Math.min(target, progress.state === 'snapshot' ? progress.snapshotIndex : progress.match);
  }
  const byBytes = Math.min(index, replica.log.sizes.indexWithin(tuning.trailingBytes));
  return Math.max(replica.log.start.index, target, byBytes);
}
