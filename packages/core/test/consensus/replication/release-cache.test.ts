import { expect, it } from 'vitest';
import { spareCacheBytes } from '../../../src/consensus/rules/release-cache.js';
import { Cluster, defaultOptions } from '../harness/index.js';

const text = 'x'.repeat(spareCacheBytes / 4);

function led() {
  const large = 64 * spareCacheBytes;
  const options = { logCacheBytes: large, maxAppendBytes: spareCacheBytes, maxInflightBytes: large };
  const cluster = new Cluster({ voters: ['a', 'b', 'c'], options });
  const { replica } = cluster.elect('a');
  const write = (): number => Array.from({ length: 10 }, () => cluster.propose(text))[0]!;
  return { cluster, replica, write };
}

it("the leader's log cache keeps entries until they are applied, and then frees them", () => {
  const { replica, write } = led();
  const first = write();
  replica.applied(first - 1);
  expect(replica.log.cache.holding(first)).toBeDefined();
  replica.applied(replica.commit);
  expect(replica.log.cache.heldBytes).toBeLessThanOrEqual(spareCacheBytes);
});

it("the leader's log cache keeps the entries that a reachable follower has not yet acknowledged", () => {
  const { cluster, replica, write } = led();
  cluster.network.drop({ from: 'c', type: 'appendResponse' });
  const first = write();
  replica.applied(replica.commit);
  expect(replica.log.cache.holding(first)).toBeDefined();
});

it("the leader's log cache keeps no entries for an unreachable follower, which later catches up from the leader's disk", () => {
  const { cluster, replica, write } = led();
  cluster.isolate('c');
  cluster.advance(2 * defaultOptions.electionTimeoutMaxMs);
  const first = write();
  replica.applied(replica.commit);
  expect(replica.log.cache.holding(first)).toBeUndefined();
  cluster.rejoin('c');
  cluster.advance(2 * defaultOptions.electionTimeoutMaxMs);
  expect(cluster.node('c').applied).toHaveLength(10);
});
