import { expect, it } from 'vitest';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { Chaos } from '../harness/chaos.js';

it('whole-cluster power loss under load, many seeds: nothing committed is lost, and the cluster goes on', () => {
  let interrupted = 0;
  for (let seed = 1; seed <= rounds(200); seed++) {
    const chaos = new Chaos({ voters: ['a', 'b', 'c'], seed });
    const { cluster } = chaos;
    chaos.run(50);
    const { highestCommitted } = cluster.invariants;
    for (const node of cluster.up) {
      if (node.disk.pending !== null) interrupted++;
      node.crash({ pendingWrite: 'lost' });
    }
    expect(chaos.recovers(60_000), `seed ${seed}`).toBe(true);
    for (const { commit, applied } of cluster.up) {
      expect(commit, `seed ${seed}`).toBeGreaterThanOrEqual(highestCommitted);
      expect(applied, `seed ${seed}`).toEqual(cluster.leader!.applied);
    }
  }
  // If every write was already durable, the power cut lost nothing.
  expect(interrupted).toBeGreaterThan(rounds(50));
});
