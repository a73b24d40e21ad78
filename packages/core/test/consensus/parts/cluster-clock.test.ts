import { expect, it } from 'vitest';
import { ClusterClock } from '../../../src/consensus/state/cluster-clock.js';

it('a node ignores the cluster time that it learned from a leader if its last log entry has a later term than that leader', () => {
  const clock = new ClusterClock();
  clock.observe(3, 60_000, 10);
  clock.contact(3, 510);
  expect([clock.knownSince(2), clock.knownSince(3), clock.knownSince(4)]).toEqual([60_500, 60_500, 0]);
});
