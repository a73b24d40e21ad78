import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';

it('a node with the log of another cluster of the same name is rejected, and disrupts no other node', async () => {
  const elsewhere = new TestCluster(['d']);
  const founded = await elsewhere.start('d');
  for (let i = 0; i < 50; i++) await founded.apply({ add: 1 });
  await founded.snapshot();
  await founded.stop();
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  cluster.storages.set('d', elsewhere.storages.get('d')!);
  const foreign = await cluster.start('d', { peers: [] });
  await leader.addNode(...placeOf('d'), { learner: true });
  await until(() => foreign.state === 'failed');
  expect(foreign.failure).toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
  await after(500);
  expect(leader.isLeader).toBe(true);
  expect((await leader.apply({ add: 1 })).value).toBe(2);
});
