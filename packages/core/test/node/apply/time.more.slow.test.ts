import { describe, expect, it } from 'vitest';
import { after, clock, until } from '../support/clock.js';
import { alarms, clusterOf, timeOn } from './time-setup.js';

describe('the cluster time of an idle cluster', () => {
  it.each(['transfer', 'crash', 'restart of the followers, then crash'])(
    'still includes the time since the last log entry when the leader changes by a %s',
    async (change) => {
      await using cluster = await clusterOf(['a', 'b', 'c']);
      const leader = await cluster.leader();
      const follower = (await cluster.follower()).nodeId;
      const [before, started] = [await timeOn(leader), clock.now()];
      await after(61_000);
      for (const id of change.startsWith('restart') ? cluster.ids.filter((one) => one !== leader.nodeId) : []) {
        await cluster.node(id).stop();
        await cluster.start(id, { stateMachine: alarms() });
        await after(1_500);
      }
      await (change === 'transfer' ? leader.transferLeadership() : leader.stop({ graceful: false }));
      await until(() => cluster.node(follower).leader !== null && cluster.node(follower).leader !== leader.nodeId);
      const passed = (await timeOn(cluster.node(follower))) - before;
      expect(passed).toBeGreaterThan(clock.now() - started - 1_000);
      expect(passed).toBeLessThanOrEqual(clock.now() - started + 10);
    },
  );
});
