import { describe, expect, it } from 'vitest';
import { Cluster, type TestOptions } from '../harness/index.js';
import { change, timeout, voters } from './changes-setup.js';

const protections: Readonly<Record<string, TestOptions>> = {
  'with pre-vote': {},
  'without pre-vote': { preVote: false },
  'without anything that protects a leader': { preVote: false, checkQuorum: false, leaderStickinessMs: 0 },
};

describe('a removed node that keeps campaigning', () => {
  it.each(Object.entries(protections))('does not disturb the cluster for 1,000 timeouts: %s', (_name, options) => {
    const cluster = new Cluster({ voters: [...voters, 'd'], options });
    const a = cluster.elect('a');
    // Node d comes back after the leader has given up telling it of its removal.
    cluster.isolate('d');
    expect(change(a, voters).accepted).toBe(true);
    cluster.advance(60_000);
    cluster.rejoin('d');
    const { term } = a;
    let asked = 0;
    for (let i = 0; i < 1_000; i++) {
      cluster.advance(timeout);
      asked += cluster.network.count({ from: 'd', type: 'voteRequest' });
      cluster.network.sent.length = 0;
    }
    expect(asked).toBeGreaterThanOrEqual(3_000);
    expect(cluster.leader?.status).toMatchObject({ id: 'a', term });
    cluster.propose('still here');
    for (const id of voters) expect(cluster.node(id).applied).toEqual(['still here']);
  });
});
