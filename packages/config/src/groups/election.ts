import { type GroupConfig, group } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';

export const election = group('Leader preference and stickiness.', {
  ...tuningKeys('election', {
    priority_election: 'Nodes with a higher `priority` campaign earlier.',
    priority:
      "This node's priority. With the default election timeouts, each point below 100 delays its campaign by 10 ms. So if the leader's process dies and the others have 0, the failover takes a second longer. Give all nodes high values, such as 100, 90 and 80. It acts only in elections: see `yield_leadership`.",
    yield_leadership:
      'This voter leads only until a healthy voter without this setting can take over. Elections are not affected.',
    step_down_on_remove:
      'A leader that is removed tells its successor to campaign at once. `false`: the others wait for their election timeout.',
    leader_stickiness: {
      about: 'How long a node ignores vote requests after a message from the leader. 0 turns it off.',
      otherwise: '`raft.election_timeout_min`',
    },
  }),
});

export type ElectionConfig = GroupConfig<typeof election>;
