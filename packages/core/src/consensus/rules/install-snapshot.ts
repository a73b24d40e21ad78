import type { SnapshotMetadata, SnapshotResponse } from '@raft/base';
import type { RaftState } from '../state/raft-state.js';
import { commitTo } from './commit.js';

/** Asks the sender for the chunk at `offset`. */
export function snapshotChunkStored(replica: RaftState, from: string, snapshotIndex: number, offset: number): void {
  respondToSnapshot(replica, from, { snapshotIndex, offset, installed: false });
}

/**
 * A complete snapshot has arrived. It replaces the log, unless the log already has its entries: then the log is kept
 * and only the commit index advances (§7).
 */
export function snapshotInstalled(replica: RaftState, from: string, snapshot: SnapshotMetadata): boolean {
  const { index, size } = snapshot;
  if (hasSnapshotEntries(replica, snapshot)) {
    respondToSnapshot(replica, from, { snapshotIndex: index, offset: size, installed: true });
    return false;
  }
  replaceLog(replica, snapshot);
  respondToSnapshot(replica, from, { snapshotIndex: index, offset: size, installed: true });
  return true;
}

/** Replaces the whole log by a snapshot whose chunks are stored. */
export function replaceLog(replica: RaftState, snapshot: SnapshotMetadata): void {
  replica.log.reset(snapshot);
  replica.writes.installSnapshot(snapshot);
  commitTo(replica, snapshot.index);
  replica.installing = snapshot;
  replica.emit({ type: 'configuration', index: replica.log.configurationIndex });
}

/** Whether the entries of `snapshot` are in the log already: committed, or provably the same ones. */
export function hasSnapshotEntries(replica: RaftState, { index, term }: SnapshotMetadata): boolean {
  if (index <= replica.commit) return true;
  if (!replica.log.matches(index, term)) return false;
  commitTo(replica, index);
  return true;
}

/**
 * Responds only to the current leader. An installation is acknowledged once the snapshot and earlier writes are
 * durable.
 */
export function respondToSnapshot(
  replica: RaftState,
  to: string,
  { snapshotIndex, offset, installed }: Pick<SnapshotResponse, 'snapshotIndex' | 'offset' | 'installed'>,
): void {
  if (replica.leader !== to) return;
  const { term } = replica;
  const message = { type: 'snapshotResponse', term, round: 0, snapshotIndex, offset, installed } as const;
  if (installed) replica.writes.afterAll(to, message, snapshotIndex);
  else replica.writes.afterHardState(to, message);
}
