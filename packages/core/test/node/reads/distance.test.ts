import { expect, it } from 'vitest';
import { after, clock } from '../support/clock.js';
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
