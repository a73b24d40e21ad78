import { expect, it } from 'vitest';
import { after, clock } from '../support/clock.js';
import { placeOf } from '../support/cluster.js';
import { DistantCluster, defaultTiming } from '../support/distant-cluster.js';

it.each([30, 250])('concurrent reads on the leader take one round trip of %d ms, plus at most 8 ms', async (ms) => {
  await using cluster = new DistantCluster(['a', 'b', 'c'], defaultTiming);
  const leader = await cluster.startAll();
  cluster.roundTripMs = ms;
  const read = async (_, i: number) => {
    await after(3 * i);
    const start = clock.now();
    await leader.read('total');
    return Math.round(clock.now() - start);
  };
  const times = (await Promise.all(Array.from({ length: 200 }, read))).sort((a, b) => a - b);
  expect(times[0]).toBe(ms);
  expect(times[100]).toBeLessThanOrEqual(1.2 * ms);
  expect(times.at(-1)).toBeLessThanOrEqual(ms + 8);

  cluster.sent = [];
  await after(10 * defaultTiming.heartbeatIntervalMs);
  expect(cluster.sent.filter(({ type }) => type === 'heartbeatRequest')).toHaveLength(2 * 10);
});

it('under concurrent reads, a learner gets the periodic heartbeats and no more', async () => {
  await using cluster = new DistantCluster(['a', 'b', 'c'], defaultTiming);
  const leader = await cluster.startAll();
  await cluster.start('f', { peers: [] });
  await leader.addNode(...placeOf('f'), { learner: true });
  await after(1_000);
  cluster.roundTripMs = 100;
  cluster.sent = [];
  await Promise.all(Array.from({ length: 290 }, (_, i) => after(5 * i).then(() => leader.read('total'))));
  const { length } = cluster.sent.filter(({ to, type }) => to === 'f' && type === 'heartbeatRequest');
  expect(length).toBeGreaterThanOrEqual(10);
  expect(length).toBeLessThanOrEqual(12);
});

it('bounded reads on a follower that lags wait only if the lag exceeds their bound', async () => {
  await using cluster = new DistantCluster(['a', 'b', 'c'], defaultTiming);
  const leader = await cluster.startAll();
  const follower = await cluster.follower();
  cluster.links.set(follower.nodeId, { roundTripMs: 2, appendDelayMs: 200 });
  const waits = { 100: [], 1000: [] };
  const read = async (maxStalenessMs: number) => {
    const start = clock.now();
    await follower.read('total', { consistency: 'bounded', maxStalenessMs });
    waits[maxStalenessMs].push(clock.now() - start);
  };
  const step = () => Promise.all([leader.apply({ add: 1 }), read(100), read(1_000)]);
  await Promise.all(Array.from({ length: 150 }, (_, i) => after(20 * i).then(step)));
  expect(Math.max(...waits[1000].slice(50))).toBe(0);
  expect(Math.min(...waits[100].slice(50))).toBeGreaterThan(100);
});

it('the staleness of a bounded read counts from the request for a read index, not from its response', async () => {
  await using cluster = new DistantCluster(['a', 'b', 'c'], defaultTiming);
  await cluster.startAll();
  const follower = await cluster.follower();
  cluster.links.set(follower.nodeId, { roundTripMs: 200 });
  await follower.read('total');
  cluster.network.isolate(follower.nodeId);
  const read = (maxStalenessMs: number) =>
    follower.read('total', { consistency: 'bounded', maxStalenessMs, timeoutMs: 50 });
  await expect(read(250)).resolves.toMatchObject({ value: 0 });
  await expect(read(90)).rejects.toMatchObject({ code: 'RAFT_STALE_READ' });
});
