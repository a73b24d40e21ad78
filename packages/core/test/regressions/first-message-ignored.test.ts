import { expect, it } from 'vitest';
import { clock } from '../node/support/clock.js';
import { placeOf, quick, TestCluster } from '../node/support/cluster.js';

/**
 * Found with real processes: members treated the first message from a later joiner only as an introduction. If that was
 * its vote request, a transfer to it failed, and there was no leader for an entire election.
 */
it('the first message from another member is processed, even if it is a vote request', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 10 });
  const node = cluster.node('a');
  await node.apply({ add: 0 });
  await node.transferLeadership('a');
  for (const id of ['d', 'e']) {
    await cluster.start(id, { peers: [] });
    await node.addNode(...placeOf(id));
  }
  await node.removeNode('b');
  const startedAt = clock.now();
  expect(await node.transferLeadership('e')).toMatchObject({ leader: 'e' });
  expect(clock.now() - startedAt).toBeLessThan(quick.electionTimeoutMinMs! / 2);
});
