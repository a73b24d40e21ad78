import { Readable } from 'node:stream';
import { describe, expect, it, vi } from 'vitest';
import { MemoryRegistry, memoryDiscovery, memoryStorage, RaftNode, silentLogger } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

const ids = ['a', 'b', 'c'];
const votersOf = (node) => node.configuration().configuration.voters;

async function backupOf(node) {
  const parts = [];
  for await (const part of node.backup()) parts.push(part);
  return parts;
}

/** Backups of the totals 1 and 3. */
async function backups() {
  await using cluster = await TestCluster.start(ids);
  const node = await cluster.leader();
  await node.apply({ add: 1 }, { session: { id: 'order', sequence: 1 } });
  const older = await backupOf(node);
  await after(5_000);
  await node.apply({ add: 2 });
  return { older, newer: await backupOf(node) };
}

async function restore(cluster, id, backup) {
  const { address, port } = addressOf(id);
  cluster.storages.set(id, memoryStorage());
  await RaftNode.restore(Readable.from(backup), cluster.storages.get(id), { nodeId: id, address, port, clock });
}

describe('one backup, restored on every node', () => {
  it.each([
    ['abc', 0],
    ['abc', 2_000],
    ['cba', 2_000],
    ['bac', 30],
  ])('gives one cluster (started in the order %s, %i ms apart)', async (order, pauseMs) => {
    const { newer } = await backups();
    await using cluster = new TestCluster(ids);
    for (const id of ids) await restore(cluster, id, newer);
    for (const id of order) {
      await cluster.start(id);
      await after(pauseMs);
    }
    const startedAt = clock.now();
    await until(() => ids.every((id) => votersOf(cluster.node(id)).length === 3));
    expect(clock.now() - startedAt).toBeLessThan(2_000);
    for (const id of ids) await cluster.node(id).apply({ add: 10 });
    await cluster.node('a').stop();
    await cluster.node('b').stop();
    await cluster.start('b');
    expect((await cluster.node('b').read('total')).value).toBe(33);
  });

  it('gives one cluster with a registry', async () => {
    const { newer } = await backups();
    const registry = new MemoryRegistry();
    await using cluster = new TestCluster(ids, { peers: [], bootstrapExpect: 3 });
    for (const id of ids) await restore(cluster, id, newer);
    await Promise.all(ids.map((id) => cluster.start(id, { discovery: memoryDiscovery({ registry }) })));
    await until(() => ids.every((id) => votersOf(cluster.node(id)).length === 3));
    expect((await cluster.node('c').apply({ add: 1 })).value).toBe(4);
  });

  it('leaves out a node with another backup, and that node reports the reason', async () => {
    const { older, newer } = await backups();
    await using cluster = new TestCluster(ids);
    for (const id of ids) await restore(cluster, id, id === 'a' ? older : newer);
    await Promise.all(ids.map((id) => cluster.start(id)));
    await after(3_000);
    expect(votersOf(cluster.node('b'))).toEqual(['b', 'c']);
    expect((await cluster.node('c').read('total')).value).toBe(3);
    expect(cluster.node('a').leader).toBeNull();
    expect(cluster.node('a').why()).toMatch(/cannot start, because another cluster is running on b, c/);
  });

  it('starts no cluster if two nodes have different backups', async () => {
    const { older, newer } = await backups();
    await using cluster = new TestCluster(['a', 'b']);
    await restore(cluster, 'a', older);
    await restore(cluster, 'b', newer);
    const nodes = await Promise.all([cluster.start('a'), cluster.start('b')]);
    await after(3_000);
    for (const node of nodes) expect(node.why()).toMatch(/had another backup restored/);
  });
});

describe('a backup restored on one node', () => {
  it.each([
    ['a', 'before'],
    ['c', 'before'],
    ['c', 'after'],
  ])(
    '(node %s) grows into a cluster with the restored data when empty nodes are started %s addNode is called',
    async (id, when) => {
      const { newer } = await backups();
      await using cluster = new TestCluster(ids, { stabilizationTimeMs: 0 });
      await restore(cluster, id, newer);
      const node = await cluster.start(id);
      const others = ids.filter((other) => other !== id);
      if (when === 'before') {
        await Promise.all(others.map((other) => cluster.start(other)));
        await node.apply({ add: 0 });
      } else {
        await after(1_000);
        expect(node.why()).toMatch(/is waiting for a.*addNode/);
      }
      for (const other of others) {
        await Promise.all([node.addNode(...placeOf(other)), when === 'after' && cluster.start(other)]);
      }
      expect((await cluster.node('b').read('total')).value).toBe(3);
    },
  );

  it('starts no second cluster if its peers already run one', async () => {
    await using cluster = await TestCluster.start(ids);
    const backup = await backupOf(await cluster.leader());
    await cluster.node('a').stop();
    await restore(cluster, 'a', backup);
    await cluster.node('b').barrier();
    const node = await cluster.start('a');
    await after(3_000);
    expect(node.leader).toBeNull();
    expect(node.why()).toMatch(/another cluster is running.*replaceNode/);
  });
});

it('if recoverCluster was run on every node, only one node, which has the longest log, becomes a leader', async () => {
  await using cluster = await TestCluster.start(ids);
  await cluster.node('b').transferLeadership('b');
  await cluster.node('a').stop();
  await cluster.node('b').apply({ add: 5 });
  for (const node of cluster.nodes.values()) await node.stop({ graceful: false });
  for (const id of ids) await RaftNode.recoverCluster({ storage: cluster.storages.get(id), nodeId: id, clock });
  const nodes = await Promise.all(ids.map((id) => cluster.start(id)));
  await after(3_000);
  expect(nodes.map(({ leader }) => leader)).toEqual([null, 'b', null]);
  expect(nodes[0].why()).toMatch(/b was recovered too/);
  expect((await nodes[1].read('total')).value).toBe(5);
});

it('terms and cluster time grow across restores of older backups and recoveries, and sessions survive', async () => {
  const { older, newer } = await backups();
  await after(2 * 3_600_000);
  const seen = [];
  await using cluster = new TestCluster(['a']);
  for (const step of [newer, 'recover', 'recover', older, newer, older, 'recover', older]) {
    if (step === 'recover') await RaftNode.recoverCluster({ storage: cluster.storages.get('a'), nodeId: 'a', clock });
    else await restore(cluster, 'a', step);
    const node = await cluster.start('a');
    expect((await node.apply({ add: 1 }, { session: { id: 'order', sequence: 1 } })).value).toBe(1);
    const [{ term, clusterTime }] = await node.readLog({ limit: 1 });
    seen.push({ term, clusterTime });
    await node.stop();
  }
  for (const [i, { term, clusterTime }] of seen.slice(1).entries()) {
    expect(term).toBeGreaterThan(seen[i].term);
    expect(clusterTime).toBeGreaterThan(seen[i].clusterTime);
  }
  expect(seen.at(-1).clusterTime).toBeLessThan(3 * 3_600_000);
});

describe('bootstrapExpect 1', () => {
  function slow(registry, delayMs) {
    const discovery = memoryDiscovery({ registry });
    return { discovery: { ...discovery, start: () => after(delayMs).then(discovery.start) } };
  }

  it.each([
    ['a', 500],
    ['c', 500],
    [null, 0],
    [null, 500],
  ])(
    'on three nodes forms a single cluster of three voters (node started first: %s; registry delay: %i ms)',
    async (first, delayMs) => {
      const registry = new MemoryRegistry();
      await using cluster = new TestCluster(ids, { peers: [], bootstrapExpect: 1, stabilizationTimeMs: 0 });
      if (first !== null) await (await cluster.start(first, slow(registry, 0))).apply({ add: 1 });
      await Promise.all(ids.filter((id) => id !== first).map((id) => cluster.start(id, slow(registry, delayMs))));
      await until(() => ids.every((id) => votersOf(cluster.node(id)).length === 3));
      expect((await cluster.node('b').read('total')).value).toBe(first === null ? 0 : 1);
    },
  );

  it('waits for a listed node that does not answer, and reports the reason', async () => {
    const registry = new MemoryRegistry();
    await using cluster = new TestCluster(ids, { peers: [], bootstrapExpect: 1, stabilizationTimeMs: 0 });
    await (await cluster.start('c', slow(registry, 0))).apply({ add: 1 });
    cluster.network.isolate('c');
    const node = await cluster.start('a', slow(registry, 0));
    await after(5_000);
    expect(node.why()).toMatch(/c \(memory:100\) may already belong to one/);
    cluster.network.heal();
    expect((await node.read('total')).value).toBe(1);
  });
});

describe('peers that disagree with the membership', () => {
  it.each([
    ['with the same id', {}],
    ['with another id', { clusterId: 'other' }],
  ])('cause a warning and degraded health if a configured peer belongs to another cluster %s', async (_, overrides) => {
    const logger = { ...silentLogger, warn: vi.fn(), child: () => logger };
    await using cluster = new TestCluster(['a', 'b']);
    await (await cluster.start('a', { peers: [addressOf('a')] })).barrier();
    await (await cluster.start('b', { peers: [addressOf('b')], ...overrides })).barrier();
    await cluster.node('a').stop();
    const node = await cluster.start('a', { logger });
    await after(500);
    const said = expect.stringContaining('peer b belongs to another cluster');
    expect(node.why()).toEqual(said);
    expect(logger.warn).toHaveBeenCalledWith({ peer: 'b' }, said);
    expect(node.health()).toMatchObject({
      status: 'degraded',
      checks: expect.arrayContaining([expect.objectContaining({ name: 'membership', message: said })]),
    });
  });

  it('cause only a notice after a membership change, which leaves the node healthy', async () => {
    await using cluster = await TestCluster.start(ids, { stabilizationTimeMs: 0 });
    const node = cluster.node('a');
    await cluster.start('d', { peers: [] });
    await node.replaceNodes({ add: [addressOf('d')], remove: ['c'] });
    await cluster.node('c').stop();
    await after(3_000);
    expect(node.clusterInfo().warnings).toMatchObject([{ kind: 'notMember', peer: 'c', level: 'notice' }]);
    expect((await node.healthCheck()).status).toBe('healthy');
  });
});
