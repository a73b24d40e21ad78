import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { addressOf, placeOf, TestCluster, until } from '../node/support/cluster.js';

const three = ['a', 'b', 'c'];
const compacting = { snapshotThreshold: 20, snapshotMinBytes: 0, trailingLogs: 5, trailingBytes: 1 };

async function written(cluster: TestCluster, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await (await cluster.leader()).apply({ add: 1 });
}

function where(id: string): { readonly address: string; readonly port: number } {
  const { address, port } = addressOf(id);
  return { address, port };
}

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

  it('bootstraps a single-node cluster, to which the others are added', { tags: ['variant'] }, async () => {
    await using cluster = new TestCluster([]);
    const storage = memoryStorage();
    cluster.storages.set('a', storage);
    expect(await RaftNode.hasState(storage)).toBe(false);
    await RaftNode.bootstrap({ storage, nodeId: 'a', ...where('a') });
    expect(await RaftNode.hasState(storage)).toBe(true);
    const first = await cluster.start('a');
    await cluster.start('b');
    await first.addNode(...placeOf('b'));
    await first.apply({ add: 2 });
    expect((await cluster.node('b').read('total')).value).toBe(2);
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
      const result = await RaftNode.restore(inPieces(backup), storage, { nodeId: 'd', ...where('d'), alone: true });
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

  it.each([{}, compacting])(
    "keeps the surviving node's data, and rejects a former member until that member is wiped and added again",
    { tags: ['variant'] },
    async (tuning) => {
      await using cluster = await TestCluster.start(three, tuning);
      await written(cluster, 50);
      await until(() => new Set([...cluster.nodes.values()].map((node) => node.stats().lastApplied)).size === 1);
      await Promise.all(three.map((id) => cluster.node(id).stop({ graceful: false })));
      cluster.nodes.clear();
      const storage = cluster.storages.get('a')!;
      const plan = await RaftNode.recoverCluster({ storage, nodeId: 'a', dryRun: true });
      expect(plan).toMatchObject({ formerMembers: three, recovered: false, damaged: [] });
      expect(plan.mayBeLost).toHaveLength(1);
      expect(await RaftNode.recoverCluster({ storage, nodeId: 'a' })).toEqual({ ...plan, recovered: true });

      const survivor = await cluster.start('a');
      expect((await survivor.read('total')).value).toBe(50);
      const former = await cluster.start('b');
      await until(() => former.state === 'failed');
      expect(former.failure).toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });

      cluster.storages.delete('b');
      await cluster.start('b', { peers: [] });
      await survivor.addNode(...placeOf('b'));
      await survivor.apply({ add: 1 });
      expect((await cluster.node('b').read('total')).value).toBe(51);
    },
  );
});
