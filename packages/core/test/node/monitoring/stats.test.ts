import { describe, expect, it } from 'vitest';
import { CommandRejected, memoryStorage, type Storage, systemClock } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

/** A storage that delays every write by `delayMs`. */
function slowStorage(delayMs: number): Storage {
  const storage = memoryStorage();
  const { batch } = storage;
  storage.batch = async (...args) => {
    await after(delayMs);
    return batch.apply(storage, args);
  };
  return storage;
}

describe('stats()', () => {
  it('every metric changes with the activity that it measures', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { trailingLogs: 0 });
    const node = cluster.make('a', { storage: slowStorage(2) });
    for (const id of ['b', 'c']) cluster.storages.set(id, slowStorage(2));
    const before = node.stats();
    expect(before).toMatchObject({
      state: 'created',
      status: 'inactive',
      clusterSize: 0,
      hasQuorum: false,
      startedAt: 0,
    });
    await Promise.all([node.start(), cluster.start('b'), cluster.start('c')]);
    const leader = await cluster.leader();
    for (let i = 0; i < 20; i++) await leader.apply({ add: 1 });
    await leader.apply({ add: -1 }).catch(() => {});
    await leader.snapshot();
    await until(() => leader.stats().healthyNodes === 3);
    const stats = leader.stats();
    expect(stats).toMatchObject({
      role: 'leader',
      status: 'active',
      leaderId: leader.nodeId,
      clusterSize: 3,
      hasQuorum: true,
      appliedOps: 21,
      failedOps: 1,
      leaderElections: 1,
      snapshotsTotal: 1,
      snapshotIndex: stats.lastApplied,
    });
    expect(stats.operationsPerSecond).toBeGreaterThan(1);
    expect(stats.errorRate).toBeCloseTo(1 / 21);
    expect(stats.lastSnapshotAt).toBeGreaterThanOrEqual(stats.startedAt);
    expect(stats.avgApplyLatencyMs).toBeGreaterThanOrEqual(2);
    expect(stats.applyLatencyP50Ms).toBeGreaterThan(1.9);
    expect(stats.applyLatencyP95Ms).toBeGreaterThanOrEqual(stats.applyLatencyP50Ms);
    expect(stats.applyLatencyP99Ms).toBeGreaterThanOrEqual(stats.applyLatencyP95Ms);
    expect(stats.storageSyncP99Ms).toBeGreaterThanOrEqual(stats.storageSyncP50Ms);
    expect(stats.storageSyncP50Ms).toBeGreaterThan(1.9);
    expect(stats.uptimeMs).toBeGreaterThan(0);
  });

  it('measures the event-loop delay', async () => {
    await using cluster = await TestCluster.start(['a'], { clock: systemClock });
    const node = cluster.node('a');
    await until(() => node.stats().loopDelayP99Ms > 0);
    const end = performance.now() + 60;
    while (performance.now() < end) {
      // Blocks the event loop.
    }
    await until(() => node.stats().loopDelayP99Ms > 40);
  });

  it('drops rates and latencies once their period has passed', async () => {
    await using cluster = await TestCluster.start(['a'], { statsPeriodMs: 5_000 });
    const node = cluster.node('a');
    await node.apply({ add: 1 });
    await after(4_000);
    expect(node.stats().operationsPerSecond).toBeGreaterThan(0);
    expect(node.stats().storageSyncP99Ms).toBeGreaterThan(0);
    await after(8_000);
    expect(node.stats().operationsPerSecond).toBe(0);
    expect(node.stats().storageSyncP99Ms).toBe(0);
  });

  it('leaves a replay out of the rates, and says how much of the counts it is', async () => {
    await using cluster = new TestCluster(['a']);
    const start = async () => {
      const node = cluster.make('a');
      cluster.machine('a').apply = ({ command }) => {
        if (command.add === 0) throw new CommandRejected('nothing to add');
        return command.add;
      };
      await node.start();
      return node;
    };
    const before = await start();
    await before.applyMany([{ add: 1 }, { add: 0 }, { add: 1 }]);
    expect(before.stats()).not.toHaveProperty('replayedOps');
    await before.stop({ graceful: false });
    const node = await start();
    await node.catchUp();
    const replayed = { replayedOps: 3, replayedFailedOps: 1, failedOps: 1, errorRate: 0 };
    expect(node.stats()).toMatchObject({ ...replayed, appliedOps: 3, operationsPerSecond: 0 });
    await node.apply({ add: 1 });
    expect(node.stats()).toMatchObject({ ...replayed, appliedOps: 4, operationsPerSecond: 1 });
  });

  it('reports the size of the log', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = cluster.node('a');
    await until(() => node.isLeader);
    const { logSize, logEntries } = node.stats();
    for (let i = 0; i < 10; i++) await node.apply({ add: 1 });
    expect(node.stats().logEntries).toBe(logEntries + 10);
    expect(node.stats().logSize).toBeGreaterThan(logSize + 10 * '{"add":1}'.length);
  });

  it("has the leader's commit index while a follower catches up, and not afterwards", {
    tags: ['variant'],
  }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { maxInflightBytes: 65_536 });
    const { nodeId } = await cluster.follower();
    await cluster.node(nodeId).stop();
    const leader = await cluster.leader();
    for (let count = 0; count < 50; count++) await leader.apply({ add: 1, padding: 'x'.repeat(60_000) } as never);
    const storage = cluster.storages.get(nodeId)!;
    const { batch } = storage;
    storage.batch = (...args) => after(50).then(() => batch.apply(storage, args));
    const follower = await cluster.start(nodeId);
    await until(() => follower.stats().leaderCommitIndex === leader.stats().commitIndex);
    await until(() => follower.stats().commitIndex === leader.stats().commitIndex);
    expect(follower.stats()).not.toHaveProperty('leaderCommitIndex');
  });

  it("gives a node without a quorum the status 'suspected', and does not report a stopped node as leader", {
    tags: ['variant'],
  }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    cluster.network.isolate(leader.nodeId);
    await until(() => leader.stats().status === 'suspected');
    await leader.stop({ graceful: false });
    expect(leader.stats()).toMatchObject({ status: 'inactive', role: 'follower', leaderId: null, hasQuorum: false });
  });
});

describe('clusterInfo()', () => {
  it("reports every member's version, admin URL and lag", async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    await Promise.all(['a', 'b', 'c'].map((id) => cluster.start(id, { adminUrl: `http://${id}:8080` })));
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    for (const node of [leader, follower]) {
      await until(() => node.clusterInfo().nodes.every(({ version }) => version !== null));
      const { nodes } = node.clusterInfo();
      expect(nodes.map(({ adminUrl }) => adminUrl)).toEqual(['http://a:8080', 'http://b:8080', 'http://c:8080']);
      expect(new Set(nodes.map(({ version }) => version)).size).toBe(1);
      expect(nodes[0]!.version).toMatch(/^\d+\.\d+\.\d+/);
    }
    await until(() => leader.clusterInfo().nodes.every(({ lag }) => lag === 0));
    cluster.network.isolate(follower.nodeId);
    await leader.apply({ add: 1 });
    const lagging = () => leader.clusterInfo().nodes.find(({ id }) => id === follower.nodeId)!;
    await until(() => lagging().lagMs! > 30);
    expect(lagging().lag).toBeGreaterThan(0);
    cluster.network.heal();
    await until(() => lagging().lag === 0 && lagging().lagMs === 0);
  });

  it("does not count a member's whole log as lag before its first response to a new leader", async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const successor = await cluster.follower();
    for (let i = 0; i < 20; i++) await leader.apply({ add: 1 });
    await until(() => leader.clusterInfo().nodes.every(({ lag }) => lag === 0));
    const seen: unknown[] = [];
    successor.on('role.leader', () => {
      seen.push(...successor.clusterInfo().nodes.filter(({ id }) => id !== successor.nodeId));
    });
    await leader.transferLeadership(successor.nodeId);
    await until(() => seen.length > 0);
    const lacksOnlyTheNewEntry = { matchIndex: 0, lag: 1, lagMs: 0 };
    expect(seen).toMatchObject([lacksOnlyTheNewEntry, lacksOnlyTheNewEntry]);
  });
});
