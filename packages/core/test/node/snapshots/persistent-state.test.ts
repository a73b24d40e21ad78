import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { Database, DatabaseCluster } from '../support/database.js';

/** A store that reuses the space of removed snapshots and never returns it, as SQLite does. */
function storeOnDiskOf(totalBytes: number) {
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

async function memberWith(storage, stateBytes: number) {
  const cluster = await DatabaseCluster.of('a', Database, {
    storage,
    diskReserveBytes: 64_000,
    snapshotChunkBytes: 2_000,
  });
  cluster.database('a').bytes = stateBytes;
  await cluster.addAndSnapshot(1);
  return cluster;
}

describe('the snapshot of a persistent state machine', () => {
  it('may come close to the reserve', async () => {
    await using cluster = await memberWith(storeOnDiskOf(480_000), 200_000);
    await cluster.addAndSnapshot(1);
    expect(cluster.database('a').snapshots).toBe(3);
  });

  it('is not begun periodically if it cannot fit', async () => {
    await using cluster = await memberWith(storeOnDiskOf(350_000), 200_000);
    const node = cluster.node('a');
    await node.apply({ add: 1 });
    await node.updateConfig({ snapshotIntervalMs: 1_000 });
    await new Promise((resolve) => node.once('snapshot.failed', resolve));
    expect(cluster.database('a').snapshots).toBe(2);
  });

  it('succeeds on a nearly full disk in the space that the store reuses, and if the space is unknown', async () => {
    const storage = storeOnDiskOf(600_000);
    await using cluster = await memberWith(storage, 200_000);
    await cluster.addAndSnapshot(1);
    storage.disk.otherBytes = 132_000;
    await cluster.addAndSnapshot(1);
    storage.diskSpace = () => Promise.reject(new Error('ENOSYS'));
    await cluster.addAndSnapshot(1);
    expect(cluster.database('a').snapshots).toBe(5);
  });

  it('is not restored at a restart because it ends with an entry that apply never saw', async () => {
    await using cluster = await DatabaseCluster.of('a', Database);
    await cluster.node('a').barrier();
    await cluster.node('a').snapshot();
    await cluster.node('a').stop();
    await cluster.start('a');
    expect([await cluster.total('a'), cluster.database('a').restores]).toEqual([7, 0]);
  });

  it('stops short of the reserve, however often it is tried', { tags: ['variant'] }, async () => {
    await using cluster = await memberWith(storeOnDiskOf(350_000), 200_000);
    for (let i = 0; i < 20; i++) await expect(cluster.addAndSnapshot(1)).rejects.toThrow('the disk has no room');
    await after(2_000);
    cluster.database('a').bytes = 20_000;
    await cluster.addAndSnapshot(1);
  });

  it.each([
    ['is closed before a restore', 4_000, 0],
    ['delays a restore by at most 30 s', 35_000, 1],
  ])('%s', { tags: ['variant'] }, async (_, takesMs, restoresWhileOpen) => {
    await using cluster = await DatabaseCluster.of('abc', Database);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const database = cluster.database(follower.nodeId);
    await follower.apply({ add: 1 });
    cluster.network.isolate(follower.nodeId);
    let restores = -1;
    database.snapshot = async function* () {
      try {
        yield await after(takesMs).then(() => Buffer.from('late'));
      } finally {
        restores = database.restores;
      }
    };
    const taken = follower.snapshot();
    await after(500);
    await leader.apply({ add: 1 });
    await leader.snapshot();
    cluster.network.heal();
    await taken;
    expect([await cluster.total(follower.nodeId), restores]).toEqual([9, restoresWhileOpen]);
  });
});
