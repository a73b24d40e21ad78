import { describe, expect, it } from 'vitest';
import { Database, DatabaseCluster } from '../support/database.js';
import { memberWith, storeOnDiskOf } from './persistent-state-setup.js';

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
});
