import { describe, expect, it } from 'vitest';
import { clock } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';

describe('promotion of a new member', () => {
  it('happens once the member has been healthy for stabilizationTimeMs', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 5_000 });
    await cluster.start('d', { peers: [] });
    const leader = await cluster.leader();
    const addedAt = clock.now();
    await leader.addNode(...placeOf('d'));
    expect(clock.now() - addedAt).toBeGreaterThanOrEqual(5_000);
    expect(leader.configuration().configuration.voters).toEqual(['a', 'b', 'c', 'd']);
  });

  it('restarts the wait if the member was unresponsive meanwhile', { tags: ['variant'] }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 5_000 });
    await cluster.start('d', { peers: [] });
    const leader = await cluster.leader();
    const added = leader.addNode(...placeOf('d'), { timeoutMs: 60_000 });
    const silence = (): number => leader.clusterInfo().nodes.find(({ id }) => id === 'd')?.lastContactMs ?? 0;
    await until(() => leader.configuration().configuration.learners.includes('d'));
    const heardAt = clock.now();
    await until(() => clock.now() - heardAt > 4_000);
    cluster.network.isolate('d');
    await until(() => silence() > 500);
    cluster.network.heal();
    await until(() => silence() < 50);
    const healedAt = clock.now();
    await added;
    expect(clock.now() - healedAt).toBeGreaterThanOrEqual(4_900);
  });
});

describe('deadServerCleanup', () => {
  const cleanup = { deadServerCleanup: true, autoRemoveAfterMs: 3_000 };

  it('removes a member that has been silent for long enough, and keeps a quorum', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c', 'd', 'e'], cleanup);
    await cluster.leader();
    const left: string[] = [];
    for (const node of cluster.nodes.values()) node.on('node.left', ({ data }) => left.push(data.nodeId));
    const first = await cluster.follower();
    const diedAt = clock.now();
    await first.stop({ graceful: false });
    await until(() => left.includes(first.nodeId));
    expect(clock.now() - diedAt).toBeGreaterThanOrEqual(3_000);
    const leader = await cluster.leader();
    expect(leader.clusterInfo()).toMatchObject({ clusterSize: 4, hasQuorum: true });
    expect((await leader.apply({ add: 1 })).value).toBe(1);
  });

  it('keeps a failed member while the option is off', { tags: ['variant'] }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { autoRemoveAfterMs: 3_000 });
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const failed = new Promise((resolve) => leader.once('node.failed', resolve));
    await follower.stop({ graceful: false });
    expect(await failed).toMatchObject({ data: { nodeId: follower.nodeId } });
    const failedAt = clock.now();
    await until(() => clock.now() - failedAt > 10_000);
    expect(leader.clusterInfo().totalNodes).toBe(3);
  });

  it('leaves at least minQuorum voters', { tags: ['variant'] }, async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { ...cleanup, minQuorum: 3 });
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.stop({ graceful: false });
    await until(() => leader.clusterInfo().nodes.some(({ lastContactMs }) => lastContactMs! > 10_000));
    expect(leader.clusterInfo().clusterSize).toBe(3);
  });
});
