import { describe, expect, it } from 'vitest';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { conflict, copied, rejectionOf, startFrom, three, write } from './identity-setup.js';

async function restart(cluster: TestCluster, id: string): Promise<void> {
  await cluster.node(id).stop({ graceful: false });
  await cluster.start(id);
  await cluster.node(id).barrier();
}

describe('an old copy of the data', () => {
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

describe('admission at a start', () => {
  it('succeeds for twenty new learners at once, which know only the leader', async () => {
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
