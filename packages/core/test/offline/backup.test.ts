import { describe, expect, it } from 'vitest';
import { chunkKey } from '../../src/disk/keys.js';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { after } from '../node/support/clock.js';
import { TestCluster, until } from '../node/support/cluster.js';
import { chunksOf, keysOf, opened, streamOf, totalIn } from './support.js';

const inSmallChunks = { snapshotChunkBytes: 16 };

/** The magic bytes, the header's frame in two parts, two parts for each chunk of the snapshot, and the last frame. */
async function backupOf(total: number): Promise<Buffer[]> {
  await using cluster = await TestCluster.start(['a'], inSmallChunks);
  await (await cluster.leader()).apply({ add: total });
  return await chunksOf(cluster.node('a').backup());
}

describe('a backup', () => {
  it('does not reuse a snapshot that began before the last acknowledged write', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const machine = cluster.machine('a');
    await node.apply({ add: 1 });
    // Otherwise the write would wait for the snapshot.
    machine.concurrentSnapshot = true;
    const { snapshot } = machine;
    let hasBegun = false;
    machine.snapshot = async function* () {
      hasBegun = true;
      const chunks = await chunksOf(snapshot.call(machine));
      await after(500);
      yield* chunks;
    };
    const early = node.snapshot();
    await until(() => hasBegun);
    await node.apply({ add: 1 });
    const backup = await chunksOf(node.backup());
    await early;
    expect(await totalIn(backup, memoryStorage())).toBe(2);
  });

  it.each(['read to its end', 'abandoned'])(
    'keeps its snapshot while a newer one is taken, until it is %s',
    async (end) => {
      await using cluster = await TestCluster.start(['a'], inSmallChunks);
      const node = await cluster.leader();
      await node.apply({ add: 1 });
      const backup = node.backup();
      const first = (await backup.next()).value as Uint8Array;
      await node.apply({ add: 1 });
      const { index } = await node.snapshot();
      await after(100);
      if (end === 'abandoned') await backup.return(undefined);
      else expect(await totalIn([first, ...(await chunksOf(backup))], memoryStorage())).toBe(1);
      await node.stop();
      const stored = (await keysOf(cluster.storages.get('a')!, 'd')).map((key) => Number(key.readBigUInt64BE(2)));
      expect(new Set(stored)).toEqual(new Set([index]));
    },
  );
});

describe('restore', () => {
  const edits: Record<string, (backup: Buffer[], other: Buffer[]) => Buffer[]> = {
    'lacks a frame': (backup) => backup.toSpliced(5, 2),
    'has the header of another': (backup, other) => [...other.slice(0, 3), ...backup.slice(3)],
    'has a changed header': (backup) => backup.with(2, Buffer.from(String(backup[2]).replace('default', 'defauld'))),
    'begins with other bytes': (backup) => backup.with(0, Buffer.from('NOBACKUP')),
  };

  it.each(Object.entries(edits))('rejects a backup that %s', async (_, edit) => {
    const storage = memoryStorage();
    const edited = edit(await backupOf(1), await backupOf(2));
    await expect(RaftNode.restore(streamOf(edited), storage)).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    expect(await RaftNode.hasState(storage)).toBe(false);
  });

  it('removes the chunks that an interrupted restore has left', async () => {
    const storage = memoryStorage();
    const left = chunkKey({ origin: 'received', index: 99, term: 9 }, 0);
    await opened(storage, () => storage.set(left, Buffer.from('left over')));
    await RaftNode.restore(streamOf(await backupOf(1)), storage);
    expect(await keysOf(storage, 'd')).not.toContainEqual(left);
  });

  it('gives the node the ids and the address that are asked for', async () => {
    const storage = memoryStorage();
    await RaftNode.restore(streamOf(await backupOf(1)), storage, { clusterId: 'copy', address: 'elsewhere', port: 9 });
    expect(await RaftNode.inspect(storage)).toMatchObject({
      clusterId: 'copy',
      configuration: { members: [{ id: 'a', address: 'elsewhere', port: 9 }] },
    });
  });
});
