import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { withStorage } from '../../../src/offline/open.js';
import { after } from '../support/clock.js';
import { placeOf, until } from '../support/cluster.js';
import { CheckpointedDatabase, Database, DatabaseCluster } from '../support/database.js';
import { copiesIn, MiB, withSpace } from './checkpoints-setup.js';

const contentOf = (storage) => withStorage(storage, () => storage.getRange(Buffer.of(0), Buffer.of(255)));

describe('a checkpoint', () => {
  it.each(['c', 'abc'])('fails a start with a wrong path on %s, before anything is written', async (ids) => {
    await using cluster = await DatabaseCluster.of('abc', CheckpointedDatabase, {
      trailingLogs: 100,
      trailingBytes: MiB,
    });
    for (const id of ids) await cluster.node(id).stop({ graceful: false });
    for (const id of ids) {
      const before = await contentOf(cluster.storages.get(id));
      const stateMachine = new CheckpointedDatabase();
      await expect(cluster.start(id, { stateMachine })).rejects.toThrow(/at entry 0, .* entry 3\. .* Check the path/);
      expect(await contentOf(cluster.storages.get(id))).toEqual(before);
      expect(stateMachine.state).toEqual({ index: 0, total: 0 });
    }
    for (const id of ids) await cluster.start(id);
    for (const id of ids) expect(await cluster.total(id)).toBe(7);
  });
});

describe('a copy of a checkpointed state', () => {
  it('reaches a member without which nothing commits, and is removed on both sides', async () => {
    await using cluster = await DatabaseCluster.of('abc');
    await cluster.node('c').stop();
    await after(2_000);
    await cluster.addAndSnapshot(1);
    await cluster.node('b').stop({ graceful: false });
    const events = [];
    for (const type of ['snapshot.started', 'snapshot.completed'])
      cluster.node('a').on(type, ({ data }) => events.push(data));
    await cluster.start('c');
    expect(await cluster.total('c')).toBe(8);
    expect(events).toMatchObject([{ index: 4 }, { index: 4, bytes: expect.toSatisfy((bytes) => bytes > 1_000) }]);
    await after(61_000);
    expect(await copiesIn(cluster.storages.get('a'))).toEqual([]);
    expect(cluster.node('c').latestSnapshot.externalState).toBeDefined();
  });

  it('leaves room for writes above the reserve', async () => {
    const space = { freeBytes: 230 * MiB };
    const storage = Object.assign(withSpace(space), { allocatedBytes: async () => 0 });
    await using cluster = await DatabaseCluster.of('a', CheckpointedDatabase, { storage, diskReserveBytes: 100 * MiB });
    cluster.database('a').bytes = 100 * MiB;
    await cluster.addAndSnapshot(1);
    await expect(buffer(cluster.node('a').backup())).rejects.toThrow('100 MiB at the last snapshot');
    space.freeBytes = 260 * MiB;
    await buffer(cluster.node('a').backup());
    expect(await copiesIn(storage)).not.toEqual([]);
  });

  it('is not begun if it cannot fit, and checkpoints go on while a member waits for it', async () => {
    const storage = Object.assign(withSpace({ freeBytes: 600 * MiB }), { allocatedBytes: async () => 0 });
    await using cluster = await DatabaseCluster.of('a', CheckpointedDatabase, { storage, snapshotIntervalMs: 1_000 });
    const node = cluster.node('a');
    cluster.database('a').bytes = 500 * MiB;
    await cluster.addAndSnapshot(1);
    await cluster.start('b', { peers: [], storage: memoryStorage() });
    await node.addNode(...placeOf('b'), { learner: true });
    await expect(buffer(node.backup())).rejects.toThrow('the disk has no room');
    const { index } = await node.apply({ add: 1 });
    await after(2_000);
    expect([node.latestSnapshot.index, cluster.database('a').snapshots]).toEqual([index, 0]);
  });

  it.each([
    ['once', CheckpointedDatabase, 3, 1_000, 1],
    ['again after more than twice its size of log', CheckpointedDatabase, 400, 1_000, 2],
    ['again if the disk is low', CheckpointedDatabase, 3, 100, 2],
    ['again without checkpoints', Database, 3, 1_000, 2],
  ])(
    'is sent %s, when the leader takes a snapshot during the transfer',
    async (_, kind, writes, freeMiB, transfers) => {
      const space = { freeBytes: 1_000 * MiB };
      const slow = { snapshotChunkBytes: 20, snapshotBytesPerSecond: 200, storage: withSpace(space) };
      await using cluster = await DatabaseCluster.of('a', kind, slow);
      const node = cluster.node('a');
      await cluster.start('b', { peers: [], storage: memoryStorage() });
      await node.addNode(...placeOf('b'), { learner: true });
      await after(1_000);
      for (let i = 0; i < writes; i++) await node.apply({ add: 1, padding: 'x'.repeat(200) });
      space.freeBytes = freeMiB * MiB;
      await after(1_500);
      await node.snapshot();
      await until(() => cluster.database('b').state.total === 7 + writes);
      expect(cluster.database('b').restores).toBe(transfers);
    },
  );
});
