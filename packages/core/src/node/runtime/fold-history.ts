import type { BatchOp } from '@raft/base';
import { historyEndKey, logKey, logStart, logStartKey, snapshotKey } from '../../disk/keys.js';
import { setRecord } from '../../disk/record.js';
import { removeReplayRecords } from '../../disk/replay-records.js';
import type { Parts } from './parts.js';

/**
 * Replaces the replayed entries of a restored history by a snapshot, in one write. The storage is then what the restore
 * of a backup with that state leaves.
 */
export async function foldHistory<C, R, Q, A>(parts: Parts<C, R, Q, A>): Promise<void> {
  const { applier, snapshots, replayGuard, storage } = parts;
  await replayGuard?.stop();
  const capture = (await applier.capture(() => true))!;
  const { index, term } = capture;
  const key = { origin: 'own', index, term } as const;
  const { size, checksum } = await snapshots.snapshotter.writeChunks(key, capture);
  await applier.stop();
  const ops: BatchOp[] = [
    { type: 'deleteRange', start: logStart, end: logKey(index + 1) },
    removeReplayRecords(),
    setRecord(logStartKey, { index, term }),
    setRecord(snapshotKey, { key, metadata: snapshots.snapshotter.metadata(capture, size, checksum) }),
    { type: 'delete', key: historyEndKey },
  ];
  await storage.batch(ops, { sync: true });
}
