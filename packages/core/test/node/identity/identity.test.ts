import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { conflict, copied, rejectionOf, startFrom, three, write } from './identity-setup.js';

describe('an old copy of the data', () => {
  it('is rejected by a leader to which the node has acknowledged entries that the copy lacks', async () => {
    await using cluster = await TestCluster.start(three);
    const leader = await cluster.leader();
    await write(cluster, 1);
    const { id, copy } = await copied(cluster);
    await write(cluster, 3);
    await until(() => leader.clusterInfo().nodes.every(({ lag }) => lag === 0));
    expect(await rejectionOf(await startFrom(cluster, id, copy))).toMatchObject(conflict);
  });

  it('is rejected even if the original node never restarted, once identityRenewalMs has passed since the copy was made', async () => {
    await using cluster = await TestCluster.start(three, { identityRenewalMs: 20 });
    await write(cluster, 1);
    const { id, copy } = await copied(cluster);
    await after(100);
    expect(await rejectionOf(await startFrom(cluster, id, copy))).toMatchObject(conflict);
  });
});

it('the only voter is rejected by the learners after its storage was wiped', async () => {
  await using cluster = await TestCluster.start(['a']);
  await cluster.start('b', { peers: [] });
  await cluster.node('a').addNode(...placeOf('b'), { learner: true });
  await until(() => cluster.node('b').role === 'learner');
  const wiped = await startFrom(cluster, 'a', memoryStorage(), { peers: ['a', 'b'].map(addressOf) });
  expect(await rejectionOf(wiped)).toMatchObject(conflict);
});

describe('admission at a start', () => {
  it('succeeds while one member stays down', async () => {
    await using cluster = await TestCluster.start(three);
    await write(cluster, 5);
    await Promise.all(three.map((id) => cluster.node(id).stop({ graceful: false })));
    cluster.nodes.delete('c');
    await Promise.all(['a', 'b'].map((id) => cluster.start(id)));
    expect((await cluster.node('a').apply({ add: 1 })).value).toBe(6);
  });

  it('raises the boot epoch at each restart, and disrupts no other node', async () => {
    await using cluster = await TestCluster.start(three);
    const { nodeId: id } = await cluster.follower();
    for (let i = 0; i < 10; i++) {
      await cluster.node(id).stop({ graceful: false });
      await cluster.start(id);
      await write(cluster, 1);
    }
    expect((await cluster.node(id).read('total')).value).toBe(10);
  });

  it('succeeds for a node that reaches only one member, which relays the request', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c', 'd', 'e']);
    await write(cluster, 1);
    const leader = await cluster.leader();
    const { nodeId: id } = await cluster.follower();
    await cluster.node(id).stop({ graceful: false });
    for (const other of cluster.ids) if (other !== id && other !== leader.nodeId) cluster.network.cut(id, other);
    const restarted = await cluster.start(id);
    const { index } = await leader.apply({ add: 1 });
    await restarted.waitFor(index);
    expect((await restarted.read('total')).value).toBe(2);
  });

  it('needs no other node if the starting node is the only voter', async () => {
    await using cluster = await TestCluster.start(['a']);
    await write(cluster, 1);
    await cluster.node('a').stop();
    await cluster.start('a');
    await write(cluster, 1);
    expect((await cluster.node('a').read('total')).value).toBe(2);
  });
});
