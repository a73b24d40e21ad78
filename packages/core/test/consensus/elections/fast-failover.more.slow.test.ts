import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { failover, led } from './fast-failover-setup.js';

describe.each(['abc', 'abcde', 'abcdefg'])('after the leader of the nodes %s has died', (ids) => {
  it.each([
    ['syncs of 50 to 150 ms', 100, false],
    ['syncs of 150 to 450 ms', 300, false],
    ['priorities that cancel the order of the ids', 2, true],
    ['such priorities and slow syncs', 100, true],
  ])('a single election is enough, even with %s', (_, syncMs, hasPriorities) => {
    const priorities = [...ids].map((id, i) => [id, { electionPriority: 100 - 15 * (ids.length - 1 - i) }]);
    const splits = Array.from({ length: 20 }, (_, seed) => seed).filter((seed) => {
      const random = seededRandom(seed);
      const cluster = led(ids, { seed, nodeOptions: hasPriorities ? Object.fromEntries(priorities) : {} });
      const delays = {};
      cluster.network.latency = ({ from, to }) => (delays[from + to] ??= 0.3 + random());
      for (const node of cluster.up) node.diskDelayMs = syncMs * (0.5 + random());
      return failover(cluster).elections > 1;
    });
    expect(splits).toEqual([]);
  });
});
