import { describe, expect, it } from 'vitest';
import { placeOf } from '../support/cluster.js';
import { DistantCluster } from '../support/distant-cluster.js';
import { scaled, underLoad } from './far-member-setup.js';

describe('a member that is 250 ms away, under load', () => {
  it('gets no vote if its link is too slow for the load', async () => {
    await using cluster = new DistantCluster(['a'], { ...scaled, maxInflightAppends: 1_000 });
    const { leader } = await underLoad(cluster, { roundTripMs: 250, bytesPerMs: 4 });
    const added = leader.addNode(...placeOf('f'), { timeoutMs: 8_000 });
    await expect(added).rejects.toMatchObject({ code: 'RAFT_CATCH_UP_TIMEOUT' });
  });
});

it('the queue of a link that is too slow does not count as distance, even with a long election timeout', async () => {
  const timing = { electionTimeoutMinMs: 8_000, electionTimeoutMaxMs: 12_000 };
  await using cluster = new DistantCluster(['a'], { ...scaled, ...timing, maxInflightAppends: 1_000 });
  const { leader } = await underLoad(cluster, { roundTripMs: 10, bytesPerMs: 6 });
  const added = leader.addNode(...placeOf('f'), { timeoutMs: 8_000 });
  await expect(added).rejects.toMatchObject({ code: 'RAFT_CATCH_UP_TIMEOUT' });
});
