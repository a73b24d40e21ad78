import { expect, it } from 'vitest';
import { type BatchOp, memoryStorage, type Storage, type WriteOptions } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

/** Notes the prefixes of the records that were written without being synced: a power cut may take them back. */
function watched(unsynced: Set<string>): Storage {
  const storage = memoryStorage();
  const note = (key: Uint8Array, options?: WriteOptions): void => {
    if (options?.sync !== true) unsynced.add(String.fromCharCode(key[0]!));
  };
  return {
    open: () => storage.open(),
    close: () => storage.close(),
    get: (key) => storage.get(key),
    getRange: (start, end, options) => storage.getRange(start, end, options),
    delete: (key, options) => storage.delete(key, options),
    set(key, value, options) {
      note(key, options);
      return storage.set(key, value, options);
    },
    batch(ops: readonly BatchOp[], options) {
      for (const op of ops) if (op.type === 'set') note(op.key, options);
      return storage.batch(ops, options);
    },
  };
}

/**
 * The kinds of record that a cluster leaves unsynced while it bootstraps, elects leaders, writes and takes snapshots.
 */
async function unsyncedOf(syncWrites: boolean): Promise<string[]> {
  const ids = ['a', 'b', 'c'];
  const unsynced = new Set<string>();
  const cluster = new TestCluster(ids, { syncWrites, snapshotThreshold: 10, snapshotMinBytes: 0, trailingLogs: 0 });
  await using _ = cluster;
  for (const id of ids) cluster.storages.set(id, watched(unsynced));
  await Promise.all(ids.map((id) => cluster.start(id)));
  for (let i = 0; i < 30; i++) await (await cluster.leader()).apply({ add: 1 });
  await (await cluster.leader()).transferLeadership();
  const { nodeId } = await cluster.follower();
  await cluster.node(nodeId).stop();
  await cluster.start(nodeId);
  await cluster.node(nodeId).barrier();
  await after(1_000);
  return [...unsynced].sort();
}

it('a power cut loses no vote or acknowledged entry, only replay records and the chunks of an unfinished snapshot', async () => {
  expect(await unsyncedOf(true)).toEqual(['b', 'd', 'w']);
});

it('without syncWrites a power cut can lose the log, but not node identities or the bootstrap', async () => {
  const unsynced = await unsyncedOf(false);
  for (const prefix of ['i', 'f', 'p', 't']) expect(unsynced).not.toContain(prefix);
});
