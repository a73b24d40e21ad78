import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { snapshotKey } from '../../../src/disk/keys.js';
import { readRecord } from '../../../src/disk/record.js';
import { readThrough } from '../../../src/disk/snapshot-format.js';
import { SnapshotStore } from '../../../src/disk/snapshot-store.js';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { placeOf, until } from '../support/cluster.js';
import { CheckpointedDatabase, Database, DatabaseCluster } from '../support/database.js';
import { copiesIn, MiB, withSpace } from './checkpoints-setup.js';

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
    const [node, storage] = [cluster.node('a'), cluster.storages.get('a')];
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
    const [leader, learner] = [cluster.node('a'), await cluster.start('b', { peers: [] })];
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
    const [node, storage] = [cluster.node('a'), cluster.storages.get('a')];
    await buffer(node.backup());
    await storage.set((await copiesIn(storage))[0].key, Buffer.from('rotten'));
    if (reader === 'backup')
      await expect(buffer(node.backup())).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    if (reader === 'backup') await RaftNode.verifyBackup(node.backup());
    await cluster.start('b', { peers: [] });
    await node.addNode(...placeOf('b'));
    expect([await cluster.total('b'), cluster.database('a').snapshots]).toEqual([7, 2]);
  });
});
