import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { placeOf, TestCluster, until } from '../node/support/cluster.js';
import { compacting, three, where, written } from './commands-setup.js';

async function bytesOf(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks);
}

async function* inPieces(bytes: Buffer, size = 7): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

describe('bootstrap', () => {
  it('a second bootstrap of the same storage is rejected', async () => {
    const storage = memoryStorage();
    await RaftNode.bootstrap({ storage, nodeId: 'a', ...where('a') });
    const again = RaftNode.bootstrap({ storage, nodeId: 'a', ...where('a') });
    await expect(again).rejects.toMatchObject({ code: 'RAFT_ALREADY_BOOTSTRAPPED' });
  });
});

describe('a backup', () => {
  it.each([{}, compacting])(
    'taken on any node contains all acknowledged writes, and restores to a new cluster',
    async (tuning) => {
      await using cluster = await TestCluster.start(three, tuning);
      await written(cluster, 50);
      const backup = await bytesOf((await cluster.follower()).backup());
      await written(cluster, 5);

      await using other = new TestCluster([], tuning);
      const storage = memoryStorage();
      const result = await RaftNode.restore(inPieces(backup), storage, { nodeId: 'd', ...where('d') });
      expect(result).toMatchObject({ nodeId: 'd', clusterId: 'default' });
      other.storages.set('d', storage);
      const restored = await other.start('d');
      expect((await restored.read('total')).value).toBe(50);
      await other.start('e');
      await restored.addNode(...placeOf('e'));
      expect((await other.node('e').read('total')).value).toBe(50);
      expect((await restored.apply({ add: 1 })).value).toBe(51);
    },
  );

  it('is restored into an empty storage only', async () => {
    await using cluster = await TestCluster.start(['a']);
    await written(cluster, 1);
    const backup = await bytesOf(cluster.node('a').backup());
    await cluster.node('a').stop();
    const restored = RaftNode.restore(inPieces(backup), cluster.storages.get('a')!);
    await expect(restored).rejects.toMatchObject({ code: 'RAFT_ALREADY_BOOTSTRAPPED' });
  });

  it('that is corrupt or cut short restores nothing', async () => {
    await using cluster = await TestCluster.start(['a']);
    await written(cluster, 3);
    const backup = await bytesOf(cluster.node('a').backup());
    for (let at = backup.length - 1; at >= 0; at -= at > backup.length - 10 ? 1 : 17) {
      const damaged = Buffer.from(backup);
      damaged[at]! ^= 1;
      const storage = memoryStorage();
      await expect(RaftNode.restore(inPieces(damaged), storage)).rejects.toMatchObject({
        code: 'RAFT_STORAGE_CORRUPT',
      });
      expect(await RaftNode.hasState(storage)).toBe(false);
      await expect(RaftNode.restore(inPieces(backup.subarray(0, at)), storage)).rejects.toMatchObject({
        code: 'RAFT_STORAGE_CORRUPT',
      });
    }
  });

  it("can be taken without a quorum, from the node's local state", async () => {
    await using cluster = await TestCluster.start(three);
    await written(cluster, 3);
    const follower = await cluster.follower();
    await until(() => follower.stats().lastApplied === follower.stats().commitIndex);
    for (const [id, node] of cluster.nodes) if (id !== follower.nodeId) await node.stop({ graceful: false });
    expect((await bytesOf(follower.backup({ consistency: 'local' }))).length).toBeGreaterThan(0);
    await expect(bytesOf(follower.backup({ timeoutMs: 300 }))).rejects.toMatchObject({
      code: 'RAFT_ELECTION_TIMEOUT',
      retryable: true,
    });
    const aborting = new AbortController();
    const backup = follower.backup({ consistency: 'local', signal: aborting.signal });
    await backup.next();
    aborting.abort(new Error('enough'));
    await expect(bytesOf(backup)).rejects.toThrow('enough');
  });
});

describe('quorum-loss recovery', () => {
  it('is rejected where there is nothing to recover', async () => {
    const recovery = RaftNode.recoverCluster({ storage: memoryStorage(), nodeId: 'a' });
    await expect(recovery).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
  });
});
