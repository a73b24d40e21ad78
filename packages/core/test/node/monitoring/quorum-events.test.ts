import { expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';

const next = (node, type) => new Promise((resolve) => node.once(type, ({ data }) => resolve(data)));

it('a new member reports a quorum only once it knows the voters', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { trailingLogs: 1 });
  const leader = await cluster.leader();
  for (let i = 0; i < 5; i++) await leader.apply({ add: 1 });
  await leader.snapshot();
  const added = cluster.make('d', { peers: [] });
  // Heartbeats arrive while the snapshot, which has the configuration, is still being written.
  const storage = cluster.storages.get('d');
  const batch = storage.batch.bind(storage);
  storage.batch = (...args) => after(30).then(() => batch(...args));
  const achieved = next(added, 'cluster.quorum.achieved');
  await added.start();
  await leader.addNode(...placeOf('d'), { learner: true });
  expect(await achieved).toMatchObject({ required: 2 });
});

it('a member that returns counts the majority that its leader has', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c', 'd', 'e']);
  const away = await cluster.follower();
  await until(() => away.stats().hasQuorum);
  await after(100);
  cluster.network.isolate(away.nodeId);
  await next(away, 'cluster.quorum.lost');
  await after(5_000);
  cluster.network.heal();
  const { healthyNodes, required } = await next(away, 'cluster.quorum.achieved');
  expect(required).toBe(3);
  expect(healthyNodes).toBeGreaterThanOrEqual(required);
});
