import { describe, expect, it } from 'vitest';
import type { KeyValue, Storage } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';
import { corruptRecordStorage } from '../support/corrupt-record-storage.js';

const three = ['a', 'b', 'c'];
/** Turns the cache off, so that entries are read from disk. */
const forgetful = { logCacheBytes: 0, scrubBytesPerSecond: 0 };
/** For tests in which minutes pass: they would otherwise spend their time on heartbeats. */
const unhurried = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };
const compacting = {
  snapshotThreshold: 20,
  snapshotMinBytes: 0,
  trailingLogs: 0,
  trailingBytes: 0,
  snapshotChunkBytes: 8,
};

async function recordsUnder(storage: Storage, prefix: string): Promise<KeyValue[]> {
  const start = Buffer.from(prefix);
  return storage.getRange(start, Buffer.from([start[0]! + 1]));
}

/** Flips a bit in the middle record, or `later` records after it, while the node runs. */
async function damage(storage: Storage, prefix: string, later = 0): Promise<Uint8Array> {
  const records = await recordsUnder(storage, prefix);
  const { key, value } = records[(records.length >> 1) + later]!;
  const damaged = Buffer.from(value);
  damaged[damaged.length - 1]! ^= 1;
  await storage.set(key, damaged);
  return damaged;
}

async function isGone(storage: Storage, damaged: Uint8Array): Promise<boolean> {
  for (const prefix of ['l', 'd']) {
    for (const { value } of await recordsUnder(storage, prefix)) if (Buffer.from(damaged).equals(value)) return false;
  }
  return true;
}

async function written(cluster: TestCluster, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await (await cluster.leader()).apply({ add: 1 });
}

describe('a log record that is corrupted while its node runs', () => {
  it('is fetched from a peer when it is needed', async () => {
    await using cluster = await TestCluster.start(three, forgetful);
    await written(cluster, 20);
    const leader = await cluster.leader();
    const storage = cluster.storages.get(leader.nodeId)!;
    const damaged = await damage(storage, 'l');
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'));
    expect((await cluster.node('d').read('total')).value).toBe(20);
    expect(await isGone(storage, damaged)).toBe(true);
    expect(leader.state).toBe('running');
  });

  it('is fetched together with other corrupt records near it', async () => {
    await using cluster = await TestCluster.start(three, forgetful);
    await written(cluster, 20);
    const leader = await cluster.leader();
    const storage = cluster.storages.get(leader.nodeId)!;
    for (const later of [0, 1, 3]) await damage(storage, 'l', later);
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'));
    expect((await cluster.node('d').read('total')).value).toBe(20);
    expect(leader.state).toBe('running');
  });

  it.each([
    ['of a follower', three],
    ['of the only voter', ['a']],
  ])('is found and repaired by the scrubber %s', async (_, ids) => {
    await using cluster = await TestCluster.start(ids, { ...unhurried, logCacheBytes: 0 });
    await written(cluster, 20);
    const node = ids.length === 1 ? await cluster.leader() : await cluster.follower();
    const storage = cluster.storages.get(node.nodeId)!;
    const damaged = await damage(storage, 'l');
    await after(130_000);
    expect(await isGone(storage, damaged)).toBe(true);
    await written(cluster, 1);
    await node.stop();
    expect((await (await cluster.start(node.nodeId)).read('total')).value).toBe(21);
  });
});

describe('a corrupt record whose entries are neither in memory nor applied', () => {
  /** Starts a node again, cut off from the others, and lets its scrubber find damage. */
  async function corruptAlone(cluster: TestCluster, id: string): Promise<Uint8Array> {
    cluster.network.isolate(id);
    await cluster.node(id).stop({ graceful: false });
    // The check of the replay would apply the entries at the start.
    await cluster.start(id, { checkReplay: false });
    const damaged = await damage(cluster.storages.get(id)!, 'l');
    await after(70_000);
    expect(cluster.node(id).state).toBe('running');
    return damaged;
  }

  it('is requested until a peer is reachable', async () => {
    await using cluster = await TestCluster.start(three, { ...unhurried, logCacheBytes: 0 });
    await written(cluster, 20);
    const { nodeId } = await cluster.follower();
    const damaged = await corruptAlone(cluster, nodeId);
    cluster.network.heal();
    expect((await cluster.node(nodeId).read('total')).value).toBe(20);
    expect(await isGone(cluster.storages.get(nodeId)!, damaged)).toBe(true);
  });

  it('does not keep its node from stopping', async () => {
    await using cluster = await TestCluster.start(three, { ...unhurried, logCacheBytes: 0 });
    await written(cluster, 20);
    await corruptAlone(cluster, 'a');
    await cluster.node('a').stop();
    expect(cluster.node('a').state).toBe('stopped');
  });

  it('stops the node with advice to restart if its peers have compacted those entries, and the restarted node catches up', async () => {
    await using cluster = await TestCluster.start(three, { ...unhurried, logCacheBytes: 0, ...compacting });
    await written(cluster, 10);
    const { nodeId } = await cluster.follower();
    await corruptAlone(cluster, nodeId);
    await written(cluster, 50);
    cluster.network.heal();
    await until(() => cluster.node(nodeId).state === 'failed');
    await expect(cluster.node(nodeId).read('total')).rejects.toThrow(/Start the node again/);
    await cluster.node(nodeId).stop();
    expect((await (await cluster.start(nodeId)).read('total')).value).toBe(60);
  });
});

it('a record that is corrupted after it was read once is detected by the next read', async () => {
  await using cluster = await TestCluster.start(three, { ...unhurried, logCacheBytes: 0 });
  await written(cluster, 20);
  await after(130_000);
  const storage = cluster.storages.get((await cluster.follower()).nodeId)!;
  const damaged = await damage(storage, 'l');
  await after(130_000);
  expect(await isGone(storage, damaged)).toBe(true);
});

it('a single node with a corrupt log record retries a failing snapshot until it replaces the record', async () => {
  await using cluster = await TestCluster.start(['a'], { ...unhurried, logCacheBytes: 0 });
  await written(cluster, 20);
  const machine = cluster.machine('a');
  let failures = 0;
  const { snapshot } = machine;
  machine.snapshot = async function* () {
    if (failures++ < 3) throw new Error('not now');
    yield* snapshot.call(machine);
  };
  const storage = cluster.storages.get('a')!;
  const damaged = await damage(storage, 'l');
  await after(130_000);
  expect(failures).toBeGreaterThan(3);
  expect(await isGone(storage, damaged)).toBe(true);
  await written(cluster, 1);
});

it('a record that the storage itself reports as corrupt is rewritten', async () => {
  const cluster = new TestCluster(['a'], forgetful);
  await using _ = cluster;
  const storage = corruptRecordStorage();
  cluster.storages.set('a', storage);
  await cluster.start('a');
  await written(cluster, 20);
  const records = await recordsUnder(storage, 'l');
  storage.refused = Buffer.from(records[records.length >> 1]!.key).toString('hex');
  await cluster.start('b', { peers: [] });
  await cluster.node('a').addNode(...placeOf('b'));
  expect((await cluster.node('b').read('total')).value).toBe(20);
  expect(cluster.node('a').state).toBe('running');
});

describe('a snapshot that is corrupted while its node runs', () => {
  it('is replaced when a follower needs it', async () => {
    await using cluster = await TestCluster.start(three, { ...forgetful, ...compacting });
    await written(cluster, 50);
    const leader = await cluster.leader();
    await until(() => leader.stats().firstLogIndex > 20);
    const damaged = await damage(cluster.storages.get(leader.nodeId)!, 'd');
    await cluster.start('d', { peers: [] });
    await leader.addNode(...placeOf('d'));
    expect((await cluster.node('d').read('total')).value).toBe(50);
    expect(await isGone(cluster.storages.get(leader.nodeId)!, damaged)).toBe(true);
  });

  /** Found by the simulator (seed 13578). */
  it('is replaced by the leader even if there is no quorum until a lagging follower has received a snapshot', async () => {
    await using cluster = await TestCluster.start(three, { ...forgetful, ...compacting });
    await written(cluster, 3);
    const leader = await cluster.leader();
    const [late, other] = three.filter((id) => id !== leader.nodeId) as [string, string];
    await cluster.node(late).stop({ graceful: false });
    await written(cluster, 50);
    await until(() => leader.stats().firstLogIndex > 20);
    await written(cluster, 3);
    expect(leader.stats().lastApplied).toBeGreaterThan(leader.stats().snapshotIndex);
    await damage(cluster.storages.get(leader.nodeId)!, 'd');
    await cluster.node(other).stop({ graceful: false });
    await cluster.start(late);
    expect((await cluster.node(late).read('total')).value).toBe(56);
  });

  it('is replaced when the scrubber finds it, even in an idle cluster', async () => {
    await using cluster = await TestCluster.start(three, { ...unhurried, ...compacting });
    await written(cluster, 50);
    const follower = await cluster.follower();
    await follower.read('total');
    await after(1_000);
    await follower.snapshot();
    const storage = cluster.storages.get(follower.nodeId)!;
    const damaged = await damage(storage, 'd');
    await after(130_000);
    expect(await isGone(storage, damaged)).toBe(true);
  });
});
