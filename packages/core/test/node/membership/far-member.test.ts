import { describe, expect, it } from 'vitest';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { placeOf } from '../support/cluster.js';
import { DistantCluster, defaultTiming } from '../support/distant-cluster.js';
import { leaving } from '../support/fleet.js';

/** With these, 100 writes a second fill the window as thousands do with the defaults. */
const scaled = { ...defaultTiming, maxTrailingEntries: 2, maxInflightAppends: 4, stabilizationTimeMs: 2_000 };

/** Starts `f` behind the link, and writes steadily until the cluster stops. */
async function underLoad(cluster: DistantCluster, link) {
  const leader = await cluster.startAll();
  cluster.links.set('f', link);
  const far = await cluster.start('f', { peers: [] });
  void (async () => {
    for (; leader.state === 'running'; await after(10)) leader.apply({ add: 1 }).catch(() => {});
  })();
  return { leader, far };
}

describe('a member that is 250 ms away, under load', () => {
  it('gets no vote if its link is too slow for the load', async () => {
    await using cluster = new DistantCluster(['a'], { ...scaled, maxInflightAppends: 1_000 });
    const { leader } = await underLoad(cluster, { roundTripMs: 250, bytesPerMs: 4 });
    const added = leader.addNode(...placeOf('f'), { timeoutMs: 8_000 });
    await expect(added).rejects.toMatchObject({ code: 'RAFT_CATCH_UP_TIMEOUT' });
  });

  it('gets its vote, passes the checks of readiness and of a restart, and can become the leader', {
    tags: ['variant'],
  }, async () => {
    await using cluster = new DistantCluster(['a', 'b'], scaled);
    const { leader, far } = await underLoad(cluster, { roundTripMs: 250 });
    await leader.addNode(...placeOf('f'), { timeoutMs: 6_000 });
    expect(leader.configuration().configuration.voters).toContain('f');

    await far.catchUp({ timeoutMs: 3_000 });
    // `raft wait` compares a report with the commit index of its previous poll.
    const { commitIndex } = leader.stats();
    await after(250);
    expect((await leader.memberReport('f')).stats.lastApplied).toBeGreaterThanOrEqual(commitIndex);

    await leader.transferLeadership('f');
    expect(far.isLeader).toBe(true);
  });

  it('takes over the vote of a member that leaves', { tags: ['variant'] }, async () => {
    const registry = new MemoryRegistry();
    const tuning = { ...scaled, ...leaving, autoRejoin: true, stabilizationTimeMs: 60_000, minQuorum: 3 };
    await using cluster = new DistantCluster(['a', 'b', 'c'], tuning);
    cluster.optionsOfEach = () => ({ discovery: memoryDiscovery({ registry }) });
    const { leader } = await underLoad(cluster, { roundTripMs: 250 });
    await after(4_000);
    const follower = await cluster.follower();
    await follower.stop();
    const expected = [...cluster.nodes.keys()].filter((id) => id !== follower.nodeId);
    expect(leader.configuration().configuration.voters).toEqual(expected);
  });
});

it('the queue of a link that is too slow does not count as distance, even with a long election timeout', async () => {
  const timing = { electionTimeoutMinMs: 8_000, electionTimeoutMaxMs: 12_000 };
  await using cluster = new DistantCluster(['a'], { ...scaled, ...timing, maxInflightAppends: 1_000 });
  const { leader } = await underLoad(cluster, { roundTripMs: 10, bytesPerMs: 6 });
  const added = leader.addNode(...placeOf('f'), { timeoutMs: 8_000 });
  await expect(added).rejects.toMatchObject({ code: 'RAFT_CATCH_UP_TIMEOUT' });
});
