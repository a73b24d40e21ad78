import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { snapshotKey } from '../../../src/disk/keys.js';
import { readRecord } from '../../../src/disk/record.js';
import { readThrough } from '../../../src/disk/snapshot-format.js';
import { SnapshotStore } from '../../../src/disk/snapshot-store.js';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { withStorage } from '../../../src/offline/open.js';
import { after, clock } from '../support/clock.js';
import { placeOf, until } from '../support/cluster.js';
import { CheckpointedDatabase, Database, DatabaseCluster } from '../support/database.js';
import { MiB, withSpace } from '../support/disk-space.js';

const copiesIn = (storage) => storage.getRange(Buffer.of(0x64, 2), Buffer.of(0x64, 3));

const contentOf = (storage) => withStorage(storage, () => storage.getRange(Buffer.of(0), Buffer.of(255)));

describe('a checkpoint', () => {
  it('holds the sessions but no state, and a restart replays only what the database has lost', async () => {
    await using cluster = await DatabaseCluster.of('a');
    await (await cluster.node('a').session()).apply({ add: 1 });
    const { bytes } = await cluster.node('a').snapshot();
    await cluster.node('a').apply({ add: 2 });
    expect(bytes).toBeLessThan(1_000);
    expect(cluster.database('a').snapshots).toBe(0);
    await cluster.node('a').stop({ graceful: false });
    await cluster.start('a');
    expect([await cluster.total('a'), cluster.database('a').restores]).toEqual([10, 0]);
    expect(cluster.node('a').stats().sessions).toBe(1);
  });

  it('is reported as such, and a recovery continues from the database', async () => {
    await using cluster = await DatabaseCluster.of('a');
    const node = cluster.node('a');
    const storage = cluster.storages.get('a');
    const said = { externalState: { index: 3, bytes: 1_000, note: expect.stringContaining('not in this store') } };
    expect(node.latestSnapshot).toMatchObject(said);
    await node.apply({ add: 1 });
    await node.stop();
    expect(await RaftNode.inspect(storage)).toMatchObject({ ...said, damaged: [] });
    expect(await RaftNode.recoverCluster({ storage, nodeId: 'a', clock })).toMatchObject(said);
    await expect(cluster.start('a', { stateMachine: new CheckpointedDatabase() })).rejects.toThrow('Check the path');
    const ahead = new CheckpointedDatabase({ index: 99, total: 9 });
    await expect(cluster.start('a', { stateMachine: ahead })).rejects.toThrow('Keep its database');
    await cluster.start('a');
    expect(await cluster.total('a')).toBe(8);
  });

  it.each([
    ['EIO', () => Promise.reject(new Error('EIO'))],
    ['lastApplied is 3 afterwards', () => ({ bytes: 1 })],
    [
      'it must return { bytes }',
      function (index) {
        this.sync(index);
      },
    ],
  ])('stops the member if persistThrough fails: %s', async (message, persistThrough) => {
    await using cluster = await DatabaseCluster.of('a');
    const node = cluster.node('a');
    const closed = expect(node.closed).rejects.toThrow(`persistThrough(4) of the state machine failed: ${message}`);
    Object.assign(cluster.database('a'), { persistThrough });
    await node.barrier();
    await expect(node.snapshot()).rejects.toThrow(message);
    await closed;
    expect((await RaftNode.inspect(cluster.storages.get('a'))).snapshot.index).toBe(3);
  });

  it('needs lastApplied', () => {
    const stateMachine = Object.assign(new CheckpointedDatabase(), { lastApplied: undefined });
    expect(() => new DatabaseCluster(['a']).make('a', { stateMachine })).toThrow('must have lastApplied');
  });

  it('is an unknown format to a reader of snapshots, until a start without persistThrough, which needs no leader', async () => {
    await using cluster = await DatabaseCluster.of('ab');
    const storage = cluster.storages.get('a');
    const read = async () => readThrough(new SnapshotStore(storage).stream(await readRecord(storage, snapshotKey)));
    await expect(read()).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    for (const id of 'ab') await cluster.node(id).stop({ graceful: false });
    cluster.kind = Database;
    await cluster.start('a');
    await read();
    await cluster.node('a').stop();
    cluster.databases.clear();
    await cluster.start('a');
    expect(cluster.database('a').state.total).toBe(7);
  });

  it('makes health warn while no copy would fit, also in the space that the store reuses', async () => {
    let allocated = 0;
    const storage = Object.assign(withSpace({ freeBytes: 600 * MiB }), { allocatedBytes: async () => allocated });
    await using cluster = await DatabaseCluster.of('a', CheckpointedDatabase, { storage });
    const report = async () => JSON.stringify(await cluster.node('a').healthCheck());
    expect(await report()).not.toContain('no copy');
    cluster.database('a').bytes = 500 * MiB;
    await cluster.addAndSnapshot(1);
    expect(await report()).toContain('no copy of the state (500 MiB) fits');
    allocated = 500 * MiB;
    expect(await report()).not.toContain('no copy');
  });

  it.each(['c', 'abc'])(
    'fails a start with a wrong path on %s, before anything is written',
    { tags: ['variant'] },
    async (ids) => {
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
    },
  );
});

describe('an error of the disk', () => {
  const failing = (fields) => () => {
    throw new Error('no room', { cause: fields });
  };

  it.each([
    [{ code: 'ENOSPC' }, true],
    [{ code: 'SQLITE_IOERR_WRITE' }, true],
    [{ code: 'ERR_SQLITE_ERROR', errcode: 13 }, true],
    // The extended code SQLITE_IOERR_WRITE.
    [{ code: 'ERR_SQLITE_ERROR', errcode: 778 }, true],
    [{ code: 'ERR_SQLITE_ERROR', errcode: 1 }, false],
  ])('in apply gives advice about the disk, and none to skip the entry: %o, %s', async (fields, isDisk) => {
    await using cluster = await DatabaseCluster.of('a');
    const closed = cluster.node('a').closed.catch((error) => error.message);
    cluster.database('a').apply = failing(fields);
    await expect(cluster.node('a').apply({ add: 1 })).rejects.toThrow();
    expect([/Free some space/.test(await closed), /skipEntries/.test(await closed)]).toEqual([isDisk, !isDisk]);
  });

  it('in restore gives that advice too', async () => {
    await using cluster = await DatabaseCluster.of('a');
    await cluster.start('b', { peers: [] });
    const closed = expect(cluster.node('b').closed).rejects.toThrow(/no room.*Free some space/);
    cluster.database('b').restore = failing({ code: 'ENOSPC' });
    await cluster.node('a').addNode(...placeOf('b'), { learner: true });
    await closed;
  });
});

describe('a copy of a checkpointed state', () => {
  it('is a current backup that any state machine restores', async () => {
    await using cluster = await DatabaseCluster.of('a');
    await buffer(cluster.node('a').backup());
    await cluster.node('a').apply({ add: 1 });
    const backup = await buffer(cluster.node('a').backup());
    for (const kind of [Database, CheckpointedDatabase]) {
      await using restored = Object.assign(new DatabaseCluster(['a']), { kind });
      const storage = memoryStorage();
      await RaftNode.restore(Readable.from([backup]), storage, { clock });
      await restored.start('a', { storage });
      expect(await restored.total('a')).toBe(8);
    }
  });

  it("is not served as a backup if the leader's snapshot has cut it short", async () => {
    await using cluster = await DatabaseCluster.of('a');
    const leader = cluster.node('a');
    const learner = await cluster.start('b', { peers: [] });
    await leader.addNode(...placeOf('b'), { learner: true });
    await cluster.total('b');
    cluster.network.isolate('b');
    await after(2_000);
    await leader.apply({ add: 1 });
    await leader.snapshot();
    cluster.database('b').snapshot = async function* () {
      for (const character of JSON.stringify(this.state)) {
        yield Buffer.from(character);
        await after(200);
      }
    };
    const backup = buffer(learner.backup({ consistency: 'local' }));
    await after(100);
    cluster.network.heal();
    await expect(backup).rejects.toThrow('has replaced the state meanwhile');
    expect(await cluster.total('b')).toBe(8);
  });

  it('waits for the first snapshot after a recovery', async () => {
    await using cluster = await DatabaseCluster.of('a');
    await cluster.node('a').stop();
    await RaftNode.recoverCluster({ storage: cluster.storages.get('a'), nodeId: 'a', clock });
    const open = [];
    let count = 0;
    cluster.kind = class extends CheckpointedDatabase {
      async *snapshot(context) {
        open.push(++count);
        yield* super.snapshot(context);
        await new Promise((resolve) => clock.setTimer(resolve, 1_000));
        count--;
      }
    };
    await cluster.start('a');
    await until(() => count === 1);
    await RaftNode.verifyBackup(cluster.node('a').backup({ consistency: 'local' }));
    expect([open, await cluster.total('a')]).toEqual([[1, 1], 7]);
  });

  it.each(['backup', 'member'])('is not used again once a %s has found it corrupt', async (reader) => {
    await using cluster = await DatabaseCluster.of('a');
    const node = cluster.node('a');
    const storage = cluster.storages.get('a');
    await buffer(node.backup());
    await storage.set((await copiesIn(storage))[0].key, Buffer.from('rotten'));
    if (reader === 'backup') {
      await expect(buffer(node.backup())).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    }
    if (reader === 'backup') await RaftNode.verifyBackup(node.backup());
    await cluster.start('b', { peers: [] });
    await node.addNode(...placeOf('b'));
    expect([await cluster.total('b'), cluster.database('a').snapshots]).toEqual([7, 2]);
  });

  it('reaches a member without which nothing commits, and is removed on both sides', {
    tags: ['variant'],
  }, async () => {
    await using cluster = await DatabaseCluster.of('abc');
    await cluster.node('c').stop();
    await after(2_000);
    await cluster.addAndSnapshot(1);
    await cluster.node('b').stop({ graceful: false });
    const events = [];
    for (const type of ['snapshot.started', 'snapshot.completed']) {
      cluster.node('a').on(type, ({ data }) => events.push(data));
    }
    await cluster.start('c');
    expect(await cluster.total('c')).toBe(8);
    expect(events).toMatchObject([{ index: 4 }, { index: 4, bytes: expect.toSatisfy((bytes) => bytes > 1_000) }]);
    await after(61_000);
    expect(await copiesIn(cluster.storages.get('a'))).toEqual([]);
    expect(cluster.node('c').latestSnapshot.externalState).toBeDefined();
  });

  it('leaves room for writes above the reserve', { tags: ['variant'] }, async () => {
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

  it('is not begun if it cannot fit, and checkpoints go on while a member waits for it', {
    tags: ['variant'],
  }, async () => {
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
    { tags: ['variant'] },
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
