import { RaftError, type Storage } from '@raft/base';
import { DurableLog } from '../disk/durable-log.js';
import { hardStateKey, logEnd, logStart, snapshotKey } from '../disk/keys.js';
import { type StoredState, StoredStateReader } from '../disk/load.js';
import { type OpenedStorage, openStorage } from '../disk/open-storage.js';
import { decodeRecord } from '../disk/record.js';
import { SnapshotStore } from '../disk/snapshot-store.js';

/** Opens a storage that no node is using, and always closes it. */
export async function withStorage<T>(storage: Storage, use: (opened: OpenedStorage) => Promise<T>): Promise<T> {
  const opened = await openStorage(storage);
  try {
    return await use(opened);
  } finally {
    await storage.close();
  }
}

/** Loads the state that a node would find at its start. */
export function readState(storage: Storage, { lostWrites }: OpenedStorage): Promise<StoredState> {
  const parts = { storage, durable: new DurableLog(storage, true), snapshots: new SnapshotStore(storage) };
  return new StoredStateReader({ ...parts, lostWrites, logCacheBytes: 0, machineApplied: 0 }).read();
}

/** Whether an open storage belongs to a cluster member, or to a node that has voted. Corrupt records count too. */
async function holdsState(storage: Storage, { lostWrites }: OpenedStorage): Promise<boolean> {
  if (lostWrites) return true;
  if ((await storage.get(snapshotKey)) !== undefined) return true;
  if ((await storage.getRange(logStart, logEnd, { limit: 1 })).length > 0) return true;
  const hardState = await storage.get(hardStateKey);
  if (hardState === undefined) return false;
  const known = decodeRecord<{ readonly term: number }>(hardState);
  return known === null || known.term > 0;
}

/** Whether a storage, closed before and after, holds the data of a member. */
export function hasState(storage: Storage): Promise<boolean> {
  return withStorage(storage, (opened) => holdsState(storage, opened));
}

export async function requireNoState(storage: Storage, opened: OpenedStorage): Promise<void> {
  if (!(await holdsState(storage, opened))) return;
  const what = 'the storage already holds the data of a member, and nothing was changed';
  throw new RaftError(
    'RAFT_ALREADY_BOOTSTRAPPED',
    `${what}. Start the node as it is, or move its data directory aside first`,
  );
}
