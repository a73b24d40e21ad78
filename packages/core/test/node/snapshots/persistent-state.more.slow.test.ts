import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { Database, DatabaseCluster } from '../support/database.js';
import { memberWith, storeOnDiskOf } from './persistent-state-setup.js';

describe('the snapshot of a persistent state machine', () => {
  it('stops short of the reserve, however often it is tried', async () => {
    await using cluster = await memberWith(storeOnDiskOf(350_000), 200_000);
    for (let i = 0; i < 20; i++) await expect(cluster.addAndSnapshot(1)).rejects.toThrow('the disk has no room');
    await after(2_000);
    cluster.database('a').bytes = 20_000;
    await cluster.addAndSnapshot(1);
  });

  it.each([
    ['is closed before a restore', 4_000, 0],
    ['delays a restore by at most 30 s', 35_000, 1],
  ])('%s', async (_, takesMs, restoresWhileOpen) => {
    await using cluster = await DatabaseCluster.of('abc', Database);
    const [leader, follower] = [await cluster.leader(), await cluster.follower()];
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
