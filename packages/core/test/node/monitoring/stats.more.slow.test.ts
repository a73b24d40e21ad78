import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

describe('stats()', () => {
  it("has the leader's commit index while a follower catches up, and not afterwards", async () => {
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

  it("gives a node without a quorum the status 'suspected', and does not report a stopped node as leader", async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    cluster.network.isolate(leader.nodeId);
    await until(() => leader.stats().status === 'suspected');
    await leader.stop({ graceful: false });
    expect(leader.stats()).toMatchObject({ status: 'inactive', role: 'follower', leaderId: null, hasQuorum: false });
  });
});
