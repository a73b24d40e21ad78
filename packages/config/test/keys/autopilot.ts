import type { AutopilotConfig } from '@raft/config';
import { expect } from 'vitest';
import { after, Cluster, clock, until } from '../support/cluster.js';
import { outcomeOf } from '../support/outcome.js';
import type { Observation, Observations } from './observation.js';

/** How long a new member stays a learner in a given scenario. */
async function apprenticeship(
  autopilot: AutopilotConfig,
  meanwhile: (cluster: Cluster) => unknown = () => {},
): Promise<number> {
  const cluster = await Cluster.of(3, { autopilot });
  const leader = await cluster.leader();
  await leader.apply(1);
  await cluster.add({ node_id: 'z', bind_port: 9 });
  const startedAt = clock.now();
  const added = outcomeOf(leader.addNode('z', 'memory', 9, { timeoutMs: 20_000 }));
  await after(2_000);
  await meanwhile(cluster);
  await added;
  return clock.now() - startedAt;
}

/** Whether a member that is gone is removed after a minute. */
async function isRemoved(autopilot: AutopilotConfig): Promise<boolean> {
  const cluster = await Cluster.of(5, { autopilot });
  const leader = await cluster.leader();
  await leader.apply(1);
  await cluster.nodes.find((node) => node !== leader)!.stop({ graceful: false });
  await after(60_000);
  await until(() => cluster.nodes.some((node) => node.isLeader));
  return (await cluster.leader()).clusterInfo().totalNodes === 4;
}

const removal = (says: string, key: AutopilotConfig, expected: boolean): Observation => [
  says,
  async () => expect(await isRemoved({ ...atOnce, dead_server_cleanup: true, ...key })).toBe(expected),
];

/** Without the grace period and the minimum size that hold by default. */
const atOnce = { auto_remove_after: 0, min_quorum: 0 };

export const autopilot: Observations<AutopilotConfig> = {
  stabilization_time: [
    'a new member gets its vote after that time',
    async () => {
      expect(await apprenticeship({ stabilization_time: 0 })).toBeLessThan(3_000);
      expect(await apprenticeship({ stabilization_time: '7s' })).toBeGreaterThanOrEqual(7_000);
    },
  ],
  max_trailing_entries: [
    'a new member that is further behind gets no vote',
    async () => {
      const fallBehind = async (cluster: Cluster): Promise<void> => {
        cluster.network.mute('appendResponse', 'z');
        await (await cluster.leader()).applyMany(Array.from({ length: 50 }, () => 1));
      };
      const settings = { stabilization_time: '5s' };
      expect(await apprenticeship({ ...settings, max_trailing_entries: 10 }, fallBehind)).toBeGreaterThan(19_000);
      expect(await apprenticeship({ ...settings, max_trailing_entries: 100 }, fallBehind)).toBeLessThan(10_000);
    },
  ],
  last_contact_threshold: [
    'a new member that is silent for longer begins anew',
    async () => {
      const fallSilent = async ({ network }: Cluster): Promise<void> => {
        network.isolate('z');
        await after(600);
        network.heal();
      };
      expect(await apprenticeship({ last_contact_threshold: '1m' }, fallSilent)).toBeLessThan(11_800);
      expect(await apprenticeship({ last_contact_threshold: 200 }, fallSilent)).toBeGreaterThan(12_000);
    },
  ],
  dead_server_cleanup: [
    'a member that is gone is removed',
    async () => {
      expect(await isRemoved({ ...atOnce, dead_server_cleanup: true })).toBe(true);
      expect(await isRemoved({ ...atOnce, dead_server_cleanup: false })).toBe(false);
    },
  ],
  auto_remove_after: removal('a member stays until it was silent for so long', { auto_remove_after: '5m' }, false),
  min_quorum: removal('a member stays where fewer voters would be left', { min_quorum: 5 }, false),
  max_voters: [
    'a new member stays a learner while there are so many voters',
    async () => {
      const votersWith = async (max_voters: number): Promise<number> => {
        let leader: Awaited<ReturnType<Cluster['leader']>> | undefined;
        await apprenticeship({ max_voters, min_quorum: 2 }, async (cluster) => {
          leader = await cluster.leader();
        });
        return leader!.clusterInfo().clusterSize;
      };
      expect([await votersWith(3), await votersWith(4)]).toEqual([3, 4]);
    },
  ],
};
