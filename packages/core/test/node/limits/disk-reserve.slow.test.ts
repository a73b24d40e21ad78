import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

const KiB = 1024;
const MiB = 1024 * KiB;
const noRoom = { code: 'RAFT_STORAGE_UNAVAILABLE', retryable: true, fatal: false, details: { reason: 'diskSpace' } };
const large = { add: 1, pad: 'x'.repeat(100 * KiB) };

async function usedBytes(storage) {
  const records = await storage.getRange(Buffer.alloc(0), Buffer.from([0xff]));
  return records.reduce((sum, { value }) => sum + value.length, 0);
}

/** Each node has a disk of its own, on which `taken` bytes belong to others. */
async function withDisks(ids, totalBytes, overrides = {}) {
  const cluster = new TestCluster(ids, overrides);
  const taken = Object.fromEntries(ids.map((id) => [id, 0]));
  for (const id of ids) {
    const storage = memoryStorage();
    storage.diskSpace = async () => ({ totalBytes, freeBytes: totalBytes - taken[id] - (await usedBytes(storage)) });
    cluster.storages.set(id, storage);
  }
  await Promise.all(ids.map((id) => cluster.start(id)));
  await cluster.node('a').transferLeadership('a');
  return Object.assign(cluster, { taken });
}

describe('below the free-space reserve', () => {
  it('writes are rejected until space is freed, while reads, membership changes and snapshots continue', async () => {
    await using cluster = await withDisks(['a', 'b', 'c'], 1024 * MiB);
    const node = cluster.node('b');
    await node.apply({ add: 1 });
    expect(node.stats().rejectsWrites).toBeUndefined();
    Object.assign(cluster.taken, { a: 1000 * MiB, b: 1000 * MiB, c: 1000 * MiB });
    await after(1_500);
    await expect(node.apply({ add: 1 })).rejects.toMatchObject(noRoom);
    await expect(node.session().apply({ add: 1 })).rejects.toMatchObject(noRoom);
    expect(node.why()).toMatch(/rejects writes, because its disk has 24 MiB free, and the reserve is 128 MiB/);
    expect(node.stats().rejectsWrites).toBe(true);
    expect((await node.read('total')).value).toBe(1);
    await cluster.addAbsent('d');
    await node.snapshot();
    cluster.taken.b = 0;
    cluster.taken.a = 0;
    await after(1_500);
    expect((await node.apply({ add: 1 })).value).toBe(2);
  });

  it('a leader transfers leadership, and writes succeed until a quorum is impossible without the node whose disk is low', async () => {
    await using cluster = await withDisks(['a', 'b', 'c'], 1024 * MiB);
    cluster.taken.a = 1000 * MiB;
    await after(1_500);
    expect(cluster.node('b').leader).toBe('b');
    for (let n = 0; n < 5; n++) await cluster.node('c').apply(large);
    expect((await cluster.node('a').read('total')).value).toBe(5);
    await cluster.node('c').stop();
    await after(500);
    await expect(cluster.node('b').apply(large)).rejects.toMatchObject({ ...noRoom, details: { members: ['a'] } });
    expect((await cluster.node('a').read('total')).value).toBe(5);
  });

  it('a follower is not chosen by a leadership transfer without a target', async () => {
    await using cluster = await withDisks(['a', 'b', 'c'], 1024 * MiB);
    cluster.taken.b = 1000 * MiB;
    await after(1_500);
    await cluster.node('a').stepDown();
    expect(cluster.node('a').leader).toBe('c');
  });

  it('a newly elected leader transfers leadership to a live voter, not to one that has just died', async () => {
    await using cluster = await withDisks([...'abcde'], 1024 * MiB);
    await cluster.node('e').transferLeadership('e');
    cluster.taken.b = 1000 * MiB;
    await after(1_500);
    await cluster.node('a').stop({ graceful: false });
    await cluster.node('e').transferLeadership('b');
    await after(150);
    expect(cluster.node('e').leader).toBe('c');
  });

  it("a follower serves reads, also while the leader's disk is below the reserve too", async () => {
    await using cluster = await withDisks(['a', 'b', 'c'], 1024 * MiB);
    cluster.taken.b = 1000 * MiB;
    for (let total = 1; total <= 3; total++) {
      cluster.taken.a = 0;
      await after(1_500);
      await cluster.node('a').apply(large);
      cluster.taken.a = 1000 * MiB;
      await after(1_500);
      for (const id of ['a', 'b', 'c']) expect((await cluster.node(id).read('total')).value).toBe(total);
    }
  });

  it('a log that has used the disk up is compacted, and the disk never fills', async () => {
    await using cluster = await withDisks(['a'], 8 * MiB);
    const node = cluster.node('a');
    let most = 0;
    while (cluster.machine('a').total < 200) {
      const results = await node.applyMany(Array(20).fill(large));
      for (const { reason } of results) if (reason !== undefined) expect(reason).toMatchObject(noRoom);
      most = Math.max(most, await usedBytes(cluster.storages.get('a')));
      await after(200);
    }
    expect(most).toBeLessThan(6.5 * MiB);
  });

  it('the size of the reserve follows diskReserveBytes', async () => {
    await using cluster = await withDisks(['a'], 1024 * MiB, { diskReserveBytes: 10 * MiB });
    cluster.taken.a = 1000 * MiB;
    await after(1_500);
    await cluster.node('a').apply({ add: 1 });
    await cluster.node('a').updateConfig({ diskReserveBytes: 30 * MiB });
    await after(1_500);
    await expect(cluster.node('a').apply({ add: 1 })).rejects.toMatchObject(noRoom);
  });
});

describe('snapshots and compaction', () => {
  it('are triggered by bytes, however few the entries', async () => {
    await using cluster = await TestCluster.start(['a'], { snapshotMinBytes: MiB, trailingBytes: MiB });
    for (let n = 0; n < 100; n++) {
      await cluster.node('a').apply(large);
      await after(1);
    }
    expect(await usedBytes(cluster.storages.get('a'))).toBeLessThan(3.5 * MiB);
  });

  it('are triggered by the interval even if the node restarts more often than that', async () => {
    await using cluster = new TestCluster(['a'], { snapshotIntervalMs: 2_500 });
    for (let n = 0; n < 6; n++) {
      await cluster.nodes.get('a')?.stop();
      await (await cluster.start('a')).apply({ add: 1 });
      await after(1_000);
    }
    expect(cluster.node('a').latestSnapshot.index).toBeGreaterThan(8);
  });

  it('remove the compactable entries of an earlier run soon after a start', async () => {
    await using cluster = await TestCluster.start(['a']);
    await cluster.node('a').apply(large);
    const { index } = await cluster.node('a').snapshot();
    await cluster.node('a').stop();
    const node = await cluster.start('a', { trailingLogs: 0 });
    await after(1_500);
    expect(node.stats().firstLogIndex).toBe(index + 1);
  });
});
