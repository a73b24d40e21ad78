import type { RaftTuning } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import { statusOf } from '../loop/failure-detector.js';

type Tuning = Pick<RaftTuning, 'snapshotThreshold' | 'snapshotMinBytes' | 'trailingLogs' | 'trailingBytes'>;

const MiB = 1024 * 1024;

/**
 * A restart takes about as long to read and replay one block, however small, as to load this many bytes of a snapshot.
 */
const bytesPerBlock = 8 * 1024;
/** Fewer blocks than this are replayed too quickly to justify a snapshot. */
const leastBlocks = 8_192;

/** A restart loads about this much of a snapshot in a millisecond. */
const bytesPerMs = 32 * 1024;
const leastReplayMs = 2_000;
/** A snapshot costs about as much as loading it, so without this factor a busy node would do little else than take them. */
const replayPerLoad = 3;

/**
 * Whether the log has grown enough since the last snapshot to justify another. The minimum size is `snapshotMinBytes`,
 * or the size of the last snapshot if that is larger. A snapshot is wanted in three cases:
 *
 * 1. The log has `snapshotThreshold` new entries, and has grown by the minimum size or by very many blocks.
 * 2. It has grown by twice the minimum size, however few its entries.
 * 3. Applying its entries took (`replayMs`) as long as loading `snapshotMinBytes` or three times the last snapshot,
 *    whichever is more, and at least 2 s.
 */
export function wantsSnapshot(replica: Replica, applied: number, tuning: Tuning, replayMs = 0): boolean {
  if (tuning.snapshotThreshold === 0) return false;
  const { log } = replica;
  const lastIndex = log.snapshot?.index ?? 0;
  const lastBytes = log.snapshot?.size ?? 0;
  const loadMs = Math.max(tuning.snapshotMinBytes, replayPerLoad * lastBytes) / bytesPerMs;
  if (replayMs >= Math.max(leastReplayMs, loadMs)) return true;
  const leastBytes = Math.max(tuning.snapshotMinBytes, lastBytes);
  const hasEntries = applied - lastIndex >= tuning.snapshotThreshold;
  if (hasEntries && hasAppliedBlocks(replica, applied, Math.max(leastBlocks, leastBytes / bytesPerBlock))) return true;
  // The growth that triggers a snapshot regardless of the entry count. It has a floor, because `snapshotMinBytes: 0`
  // would otherwise trigger a snapshot after every write.
  const aloneBytes = 2 * Math.max(leastBytes, tuning.snapshotMinBytes === 0 ? 64 * MiB : MiB / 8);
  const wanted = hasEntries ? leastBytes : aloneBytes;
  // This cheap check avoids the search in `bytesAfter` for most writes.
  if (log.sizes.bytes < wanted) return false;
  const unapplied = wanted === aloneBytes ? log.sizes.bytesAfter(applied) : 0;
  return log.sizes.bytesAfter(lastIndex) - unapplied >= wanted;
}

/**
 * Whether `wanted` blocks were applied since the last snapshot. Sequential writes make one block each. By size they
 * would need hours to trigger a snapshot, and replaying them would then delay a restart by a minute.
 */
function hasAppliedBlocks({ log }: Replica, applied: number, wanted: number): boolean {
  const { sizes } = log;
  return sizes.blocks >= wanted && sizes.blocksAfter(log.snapshot?.index ?? 0) - sizes.blocksAfter(applied) >= wanted;
}

/**
 * How far the log may be compacted once a snapshot at `index` is durable. It keeps `trailingLogs` entries and those
 * that a live follower or the history needs, all limited by `trailingBytes`.
 */
export function compactionTarget(replica: Replica, index: number, tuning: Tuning, liveAfter: number): number {
  let target = Math.min(index - tuning.trailingLogs, replica.log.archivedTo);
  for (const progress of replica.leadership?.progress.values() ?? []) {
    if (progress.lastContact < liveAfter) continue;
    target = Math.min(target, progress.state === 'snapshot' ? progress.snapshotIndex : progress.match);
  }
  const byBytes = Math.min(index, replica.log.sizes.indexWithin(tuning.trailingBytes));
  return Math.max(replica.log.start.index, target, byBytes);
}

/**
 * The lowest index after which a live follower still needs the log; Infinity if there is none. A follower counts only
 * if the entries that it lacks are at most twice the size of the state. A node with checkpoints keeps these entries,
 * because sending a large state takes long, and the follower would otherwise need the state again.
 */
export function catchUpIndex(replica: Replica, stateBytes: number, now: number): number {
  const { log, leadership } = replica;
  let needed = Number.POSITIVE_INFINITY;
  for (const [id, { state, snapshotIndex, match }] of leadership?.progress ?? []) {
    const has = state === 'snapshot' ? snapshotIndex : match;
    if (has < log.start.index || statusOf(replica, id, now) === 'failed') continue;
    if (log.sizes.bytesAfter(has) <= 2 * stateBytes) needed = Math.min(needed, has);
  }
  return needed;
}
