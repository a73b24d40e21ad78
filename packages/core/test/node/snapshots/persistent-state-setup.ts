import { memoryStorage } from '../../../src/index.js';
import { Database, DatabaseCluster } from '../support/database.js';

/** A store that reuses the space of removed snapshots and never returns it, as SQLite does. */
export function storeOnDiskOf(totalBytes: number) {
  const storage = memoryStorage();
  let allocated = 0;
  const allocatedBytes = async () => {
    const chunks = await storage.getRange(Buffer.from('d'), Buffer.from('e'));
    allocated = Math.max(
      allocated,
      chunks.reduce((sum, { value }) => sum + value.length, 0),
    );
    return allocated;
  };
  const disk = { otherBytes: 0 };
  const diskSpace = async () => ({ totalBytes, freeBytes: totalBytes - disk.otherBytes - (await allocatedBytes()) });
  return Object.assign(storage, { allocatedBytes, diskSpace, disk });
}

export async function memberWith(storage, stateBytes: number) {
  const cluster = await DatabaseCluster.of('a', Database, {
    storage,
    diskReserveBytes: 64_000,
    snapshotChunkBytes: 2_000,
  });
  cluster.database('a').bytes = stateBytes;
  await cluster.addAndSnapshot(1);
  return cluster;
}
