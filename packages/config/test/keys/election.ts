import type { ElectionConfig } from '@raft/config';
import { expect } from 'vitest';
import { after, Cluster, until } from '../support/cluster.js';
import { handedOn, type Observations } from './observation.js';

/** The successor of the first leader, when `c` has a different priority. */
async function successor(election: ElectionConfig, priorityOfC: number): Promise<string> {
  const cluster = await Cluster.of(3, { election }, {}, ({ node_id }) =>
    node_id === 'c' ? { election: { priority: priorityOfC } } : {},
  );
  const first = await cluster.leader();
  await first.apply(1);
  cluster.network.isolate(first.nodeId);
  const others = cluster.nodes.filter((node) => node !== first);
  await until(() => others.some((node) => node.isLeader));
  return first.nodeId === 'c' ? 'c' : others.find((node) => node.isLeader)!.nodeId;
}

export const election: Observations<ElectionConfig> = {
  step_down_on_remove: handedOn(
    { election: { step_down_on_remove: false } },
    ['node.stepDownOnRemove', false],
    [
      'core/test/node/config/options.test.ts',
      'lets the others elect a leader without waiting for their election timeout',
    ],
  ),
  priority_election: [
    'priorities count',
    async () => expect(await successor({ priority_election: true }, 100)).toBe('c'),
  ],
  priority: [
    'the node with the highest is elected',
    async () => expect(await successor({ priority_election: true, priority: 100 }, 0)).not.toBe('c'),
  ],
  yield_leadership: [
    'the leadership goes to the node without it',
    async () => {
      const cluster = await Cluster.of(3, {}, {}, ({ node_id }) => ({
        election: { yield_leadership: node_id !== 'c' },
      }));
      await (await cluster.leader()).transferLeadership('a');
      await after(70_000);
      expect((await cluster.leader()).nodeId).toBe('c');
    },
  ],
  leader_stickiness: [
    'a node that hears a leader gives no vote for so long',
    async () => {
      for (const leader_stickiness of [0, 900]) {
        const cluster = await Cluster.of(3, { election: { leader_stickiness }, raft: { pre_vote: false } });
        const leader = await cluster.leader();
        await leader.apply(1);
        const follower = cluster.nodes.find((node) => node !== leader)!;
        // It campaigns, and requests the vote of the third node, which is in contact with the leader.
        cluster.network.cut(leader.nodeId, follower.nodeId);
        await after(10_000);
        expect(leader.isLeader).toBe(leader_stickiness > 0);
      }
    },
  ],
};
