import { describe, expect, it, vi } from 'vitest';
import { addressOf, TestCluster, until } from '../support/cluster.js';

describe('why()', () => {
  it('explains a node that is not started, waits for its initial members, or has stopped', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    const node = cluster.make('a');
    expect(node.why()).toBe('a has not been started: await start().');
    await node.start();
    expect(node.why()).toContain('cannot reach b (memory:99), c (memory:100): start them');
    await cluster.start('b');
    await until(() => node.why().includes('cannot reach c (memory:100):'));
    await node.stop();
    expect(node.why()).toMatch(/^a was stopped: /);
  });

  it('explains a node that waits to be added', async () => {
    await using cluster = new TestCluster(['a']);
    const node = await cluster.start('d', { peers: [] });
    expect(node.why()).toMatch(/belongs to no cluster yet: run addNode.* set join to the members' addresses/);
  });

  it('explains a node that was to bootstrap, but found an existing cluster', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').apply({ add: 1 });
    const node = await cluster.start('d', { peers: ['a', 'b', 'c', 'd'].map(addressOf) });
    await until(() =>
      /belongs to no cluster yet, but found an existing cluster on [abc]: run addNode/.test(node.why()),
    );
  });

  it('names the leader and the followers', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await leader.apply({ add: 1 });
    expect(leader.why()).toBe(`${leader.nodeId} is the leader and accepts writes.`);
    await until(() => follower.why().includes(`follows ${leader.nodeId} and is ready`));
  });

  it('does not call a follower ready while committed entries do not reach it', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.apply({ add: 1 });
    const deliver = cluster.network.deliver.bind(cluster.network);
    const slowLink = vi
      .spyOn(cluster.network, 'deliver')
      .mockImplementation((from, to, message) =>
        to.id === follower.nodeId && message.type === 'appendRequest' ? null : deliver(from, to, message),
      );
    await leader.apply({ add: 1 });
    await follower.readIndex();
    expect(follower.why()).toContain('committed entries have not arrived yet');
    slowLink.mockRestore();
    await until(() => follower.why().includes('is ready'));
  });

  it('names the members that are missing for a quorum', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const others = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    for (const id of others) await cluster.node(id).stop({ graceful: false });
    await until(() => leader.why().includes(`bring back ${others.join(' or ')}`));
    await until(() => !leader.isLeader);
    await until(() => leader.why().includes(`has no leader and reaches only 1 of the 2 voters`));
    expect(leader.why()).toMatch(new RegExp(`bring back ${others.join(' .* or ')} .*recoverCluster`));
  });

  it('on a follower that is cut off from the leader only, says that the follower has no leader and which node is unreachable', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.node('a').transferLeadership('a');
    await cluster.node('b').apply({ add: 1 });
    cluster.network.cut('a', 'b');
    await until(() => cluster.node('b').why().includes('cannot reach'));
    expect(cluster.node('b').why()).toMatch(/^b has no leader and cannot reach a \(\S+\): /);
  });

  it('explains a failure with its reason', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = cluster.node('a');
    await node.apply({ add: 13 }).catch(() => {});
    await until(() => node.state === 'failed');
    expect(node.why()).toContain('the state machine failed on entry');
  });
});
