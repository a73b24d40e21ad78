import { expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { chunksOf, streamOf } from '../offline/support.js';
import { clock } from './support/clock.js';
import { addressOf, TestCluster, until } from './support/cluster.js';

const boundary = 2 ** 32;
/** A restore continues the log at 2,048 indexes for each millisecond since 2020. At this time, that is 2,048 below the boundary. */
const restoredAt = Date.UTC(2020, 0) + boundary / 2_048 - 1;

async function clusterBelowBoundary() {
  await using young = await TestCluster.start(['a']);
  const backup = await chunksOf((await young.leader()).backup());
  const cluster = new TestCluster(['a', 'b', 'c'], { trailingBytes: 0 });
  const earlyClock = Object.create(clock, { wallNow: { value: () => restoredAt } });
  for (const id of cluster.ids) {
    const storage = memoryStorage();
    cluster.storages.set(id, storage);
    await RaftNode.restore(streamOf(backup), storage, { ...addressOf(id), nodeId: id, clock: earlyClock });
  }
  await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await until(() => cluster.ids.every((id) => cluster.node(id).clusterInfo().clusterSize === 3));
  return cluster;
}

it.each(['log', 'snapshot'])('a cluster crosses index 2^32, and a member catches up from the %s', async (source) => {
  await using cluster = await clusterBelowBoundary();
  const leader = await cluster.leader();
  const { nodeId: absent } = await cluster.follower();
  await cluster.node(absent).stop();
  const first = await leader.apply({ add: 1 });
  expect(first.index).toBeLessThan(boundary);

  const results = await leader.applyMany(Array(2_100).fill({ add: 1 }));
  expect(results.map(({ value }) => value.index)).toEqual(results.map((_, i) => first.index + 1 + i));
  const session = { id: 'order', sequence: 1 };
  const last = await leader.apply({ add: 1 }, { session });
  expect(last.index).toBeGreaterThan(boundary);
  if (source === 'snapshot') {
    expect((await leader.snapshot()).index).toBeGreaterThanOrEqual(last.index);
  }

  await cluster.start(absent);
  await until(() => cluster.machine(absent).total === 2_102);
  expect(cluster.node(absent).latestSnapshot.index > boundary).toBe(source === 'snapshot');

  await Promise.all(cluster.ids.map((id) => cluster.node(id).stop()));
  await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await cluster.leader();
  for (const id of cluster.ids) {
    expect(await cluster.node(id).apply({ add: 1 }, { session })).toEqual(last);
    expect((await cluster.node(id).read('total')).value).toBe(2_102);
  }
});
