// @module-tag variant

import { describe, expect, it } from 'vitest';
import { until } from './support/clock.js';
import { DistantCluster, defaultTiming } from './support/distant-cluster.js';

const MiB = 1024 * 1024;
const times = (count: number, sizes: number[]) => Array(count).fill(sizes).flat();
const total = (list: { bytes: number }[]) => list.reduce((sum, { bytes }) => sum + bytes, 0);

describe('a follower that catches up from the disk', () => {
  it.each([
    { name: 'small entries', sizes: times(200, [200]) },
    { name: 'small appends', sizes: times(200, [200]), tuning: { maxAppendEntries: 4, maxAppendBytes: 2_048 } },
    { name: 'large entries', sizes: times(12, [600_000]) },
    { name: 'small entries before large ones', sizes: times(8, [30_000, 30_000, 10, 1_000_000]) },
    { name: 'a leader that has restarted', sizes: [...times(50, [10]), ...times(9, [1_000_000])], restarts: true },
    { name: 'a slow link', sizes: times(12, [600_000]), tuning: { maxInflightBytes: MiB }, bytesPerMs: 400 },
  ])('costs few reads of bounded size, and one for each record: $name', async ({ sizes, tuning, ...how }) => {
    await using cluster = new DistantCluster(['a', 'b', 'c'], { ...defaultTiming, logCacheBytes: 0, ...tuning });
    let leader = await cluster.startAll();
    const { nodeId } = await cluster.follower();
    await cluster.node(nodeId).stop({ graceful: false });
    for (const size of sizes) await leader.apply({ add: 1, padding: 'x'.repeat(size) });
    if (how.restarts) {
      const others = cluster.ids.filter((id) => id !== nodeId);
      await Promise.all(others.map((id) => cluster.node(id).stop({ graceful: false })));
      await Promise.all(others.map((id) => cluster.start(id)));
      leader = await cluster.leader();
      await leader.barrier();
    }
    cluster.links.set(nodeId, { roundTripMs: 2, bytesPerMs: how.bytesPerMs });
    cluster.reads = [];
    await cluster.start(nodeId);
    await until(() => cluster.machine(nodeId).total === sizes.length);

    const reads = cluster.reads.filter(({ id }) => id === leader.nodeId);
    expect(reads.length).toBeLessThanOrEqual(5);
    expect(Math.max(...reads.map(({ bytes }) => bytes))).toBeLessThanOrEqual(4 * MiB);
    expect(total(reads) / leader.stats().logSize).toBeGreaterThan(0.8);
    expect(total(reads) / leader.stats().logSize).toBeLessThan(1.1);
    const largest = Math.max(...cluster.sent.map(({ bytes }) => bytes));
    expect(largest).toBeLessThanOrEqual(tuning?.maxAppendBytes ?? MiB);
  });
});

it.each([
  { ids: 'bcde', tuning: {}, most: 1.5 * MiB },
  { ids: 'b', tuning: { maxAppendBytes: MiB / 8, maxInflightBytes: MiB / 8 }, most: MiB / 2 },
])('the reads for the followers $ids with $tuning average at most $most bytes', async ({ ids, tuning, most }) => {
  await using cluster = new DistantCluster(['a'], { ...defaultTiming, logCacheBytes: 0, ...tuning });
  const leader = await cluster.startAll();
  for (const size of times(60, [100_000])) await leader.apply({ add: 1, padding: 'x'.repeat(size) });
  for (const id of ids) {
    cluster.links.set(id, { roundTripMs: 100 });
    await cluster.addAbsent(id);
  }
  cluster.reads = [];
  await Promise.all([...ids].map((id) => cluster.start(id, { peers: [] })));
  await until(() => [...ids].every((id) => cluster.machine(id).total === 60));
  const reads = cluster.reads.filter(({ id }) => id === 'a');
  expect(total(reads) / reads.length).toBeLessThanOrEqual(most);
});
