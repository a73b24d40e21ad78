import { type GroupConfig, group } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';

export const election = group('Leader preference and stickiness.', {
  ...tuningKeys('election', {
    priority_election: 'Nodes with a higher `priority` campaign earlier.',
    priority: "This node's priority.",
    step_down_on_remove:
      'A leader that is removed tells its successor to campaign at once. `false`: the others wait for their election timeout.',
    leader_stickiness: {
      about: 'How long a node ignores vote requests after a message from the leader. 0 turns it off.',
      otherwise: '`raft.election_timeout_min`',
    },
  }),
});

export type ElectionConfig = GroupConfig<typeof election>;
