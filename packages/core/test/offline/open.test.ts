import { describe, expect, it } from 'vitest';
import { hardStateKey, logKey, snapshotKey } from '../../src/disk/keys.js';
import { setRecord } from '../../src/disk/record.js';
import { type BatchOp, EntryType, memoryStorage, RaftNode, type Storage, type StoredEntry } from '../../src/index.js';
import { TestCluster } from '../node/support/cluster.js';
import { opened } from './support.js';

const corrupt = (key: Uint8Array): BatchOp => ({ type: 'set', key, value: Buffer.from('corrupt') });

async function storageWith(op: BatchOp): Promise<Storage> {
  const storage = memoryStorage();
  await opened(storage, () => storage.batch([op]));
  return storage;
}

describe('a storage', () => {
  it.each([
    ['a snapshot', corrupt(snapshotKey)],
    ['a log record', corrupt(logKey(7))],
    ['a vote', setRecord(hardStateKey, { term: 1, vote: 'b' })],
    ['a corrupt hard state', corrupt(hardStateKey)],
  ])('with nothing but %s is not bootstrapped, and is closed again', async (_, op) => {
    const storage = await storageWith(op);
    const bootstrap = RaftNode.bootstrap({ storage, nodeId: 'a', address: 'memory', port: 1 });
    await expect(bootstrap).rejects.toMatchObject({ code: 'RAFT_ALREADY_BOOTSTRAPPED' });
    await expect(storage.get(hardStateKey)).rejects.toMatchObject({ code: 'RAFT_STORAGE_UNAVAILABLE' });
    expect(await RaftNode.hasState(storage)).toBe(true);
  });

  it('of a node that only waited to be added holds no state', async () => {
    expect(await RaftNode.hasState(await storageWith(setRecord(hardStateKey, { term: 0, vote: null })))).toBe(false);
  });
});

describe('readStoredLog', () => {
  async function read(options: { from?: number; limit?: number }) {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    await node.applyMany(Array.from({ length: 10 }, () => ({ add: 1 })));
    await node.session().apply({ add: 2 });
    await node.stop();
    const entries: StoredEntry[] = [];
    for await (const entry of RaftNode.readStoredLog(cluster.storages.get('a')!, options)) entries.push(entry);
    return entries;
  }

  it('can begin and end inside a record of several entries', async () => {
    expect((await read({ from: 6, limit: 2 })).map(({ index }) => index)).toEqual([6, 7]);
  });

  it('shows no command for the entry that opens a session', async () => {
    const ofSession = (await read({})).filter(({ type }) => type === EntryType.session);
    expect(ofSession.map(({ session, command }) => [session?.sequence, command !== null])).toEqual([
      [0, false],
      [1, true],
    ]);
  });
});
