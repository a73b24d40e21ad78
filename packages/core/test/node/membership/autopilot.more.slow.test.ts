import { describe, expect, it } from 'vitest';
import { clock } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';

describe('promotion of a new member', () => {
  it('restarts the wait if the member was unresponsive meanwhile', async () => {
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

  it('keeps a failed member while the option is off', async () => {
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

  it('leaves at least minQuorum voters', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { ...cleanup, minQuorum: 3 });
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.stop({ graceful: false });
    await until(() => leader.clusterInfo().nodes.some(({ lastContactMs }) => lastContactMs! > 10_000));
    expect(leader.clusterInfo().clusterSize).toBe(3);
  });
});
