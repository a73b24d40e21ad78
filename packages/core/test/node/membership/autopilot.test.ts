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
});
