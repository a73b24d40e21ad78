import { describe, expect, it } from 'vitest';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { placeOf } from '../support/cluster.js';
import { DistantCluster } from '../support/distant-cluster.js';
import { leaving } from '../support/fleet.js';
import { scaled, underLoad } from './far-member-setup.js';

describe('a member that is 250 ms away, under load', () => {
  it('gets its vote, passes the checks of readiness and of a restart, and can become the leader', async () => {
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

  it('takes over the vote of a member that leaves', async () => {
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
