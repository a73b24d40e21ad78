import { describe, expect, it } from 'vitest';
import { memoryStorage, type PeerAddress, type RaftNode, type Storage } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { copyOf } from '../support/copy.js';

const three = ['a', 'b', 'c'];

async function write(cluster: TestCluster, count: number): Promise<void> {
  const leader = await cluster.leader();
  for (let i = 0; i < count; i++) await leader.apply({ add: 1 });
}

/** Copies a follower's current data. */
async function copied(cluster: TestCluster): Promise<{ readonly id: string; readonly copy: Storage }> {
  const { nodeId: id } = await cluster.follower();
  return { id, copy: await copyOf(cluster.storages.get(id)!) };
}

async function startFrom(
  cluster: TestCluster,
  id: string,
  storage: Storage,
  overrides: { readonly peers?: PeerAddress[] } = {},
): Promise<RaftNode<never, never>> {
  await cluster.node(id).stop({ graceful: false });
  cluster.storages.set(id, storage);
  return (await cluster.start(id, overrides)) as never;
}

async function rejectionOf(node: { readonly state: string; readonly failure: unknown }): Promise<unknown> {
  await until(() => node.state === 'failed');
  return node.failure;
}

const conflict = { code: 'RAFT_IDENTITY_CONFLICT', message: expect.stringContaining('replaceNode') };

async function restart(cluster: TestCluster, id: string): Promise<void> {
  await cluster.node(id).stop({ graceful: false });
  await cluster.start(id);
  await cluster.node(id).barrier();
}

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

  it('is rejected once the node has restarted since, and the advised fix works', async () => {
    await using cluster = await TestCluster.start(three);
    await write(cluster, 3);
    const { id, copy } = await copied(cluster);
    await restart(cluster, id);
    expect(await rejectionOf(await startFrom(cluster, id, copy))).toMatchObject(conflict);

    const leader = await cluster.leader();
    await leader.removeNode(id);
    cluster.storages.delete(id);
    await cluster.start(id, { peers: [] });
    await leader.addNode(...placeOf(id));
    expect((await cluster.node(id).read('total')).value).toBe(3);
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

  it('succeeds for twenty new learners at once, which know only the leader', { tags: ['variant'] }, async () => {
    await using cluster = await TestCluster.start(three);
    const leader = await cluster.leader();
    const ids = [...'defghijklmnopqrstuvw'];
    const learners = await Promise.all(
      ids.map((id) => cluster.start(id, { peers: [leader.nodeId, id].map(addressOf) })),
    );
    for (const id of ids) await leader.addNode(...placeOf(id), { learner: true });
    const { index } = await leader.apply({ add: 1 });
    await until(() => learners.every((node) => node.clusterInfo().lastApplied >= index), { withinMs: 2_000 });
  });
});
