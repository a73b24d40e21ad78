import { describe, expect, it } from 'vitest';
import { Cluster } from '../harness/index.js';

const five = ['a', 'b', 'c', 'd', 'e'];

/** Only the given pairs can reach each other. */
function connectOnly(cluster: Cluster, links: readonly (readonly [string, string])[]): void {
  for (const a of five) for (const b of five) if (a < b) cluster.network.cut(a, b);
  for (const [a, b] of links) cluster.network.join(a, b);
}

function timesElected(cluster: Cluster): number {
  return [...cluster.nodes.values()].flatMap(({ events }) => events).filter(({ type }) => type === 'elected').length;
}

const topologies = {
  star: {
    links: [
      ['a', 'c'],
      ['b', 'c'],
      ['d', 'c'],
      ['e', 'c'],
    ],
    able: ['c'],
  },
  chain: {
    links: [
      ['a', 'b'],
      ['b', 'c'],
      ['c', 'd'],
      ['d', 'e'],
    ],
    able: ['b', 'c', 'd'],
  },
  bridge: {
    links: [
      ['a', 'b'],
      ['a', 'c'],
      ['b', 'c'],
      ['c', 'd'],
      ['c', 'e'],
      ['d', 'e'],
    ],
    able: ['a', 'b', 'c', 'd', 'e'],
  },
} as const;

describe.each(Object.entries(topologies))('partial-connectivity: %s', (_name, { links, able }) => {
  it.each(five)('one leader becomes stable within a bounded number of terms (former leader: %s)', (first) => {
    const cluster = new Cluster({ voters: five });
    cluster.elect(first);
    connectOnly(cluster, links);
    cluster.advance(30_000);
    const { leader } = cluster;
    expect(able).toContain(leader?.id);
    const { term } = leader!;
    expect(term).toBeLessThanOrEqual(12);
    const elections = timesElected(cluster);
    for (let i = 0; i < 20; i++) {
      cluster.propose(`x${i}`);
      cluster.advance(5_000);
    }
    expect(cluster.leader?.status).toMatchObject({ id: leader!.id, term });
    expect(timesElected(cluster)).toBe(elections);
    expect(leader!.applied).toHaveLength(20);
    cluster.network.heal();
    cluster.advance(5_000);
    expect(cluster.leader?.status).toMatchObject({ id: leader!.id, term });
    for (const node of cluster.up) expect(node.applied).toHaveLength(20);
  });
});
