import { defaultTuning as defaults } from '@raft/core';
import { type GroupConfig, group, key, optionalKey } from '../schema/key.js';
import { count, duration, flag } from '../schema/value-type.js';

export const election = group('Leader preference and stickiness.', {
  priority_election: key('Nodes with a higher `priority` campaign earlier.', flag(), defaults.priorityElection),
  priority: key("This node's priority.", count({ max: 100 }), defaults.priority),
  step_down_on_remove: key(
    'A leader that is removed tells its successor to campaign at once. `false`: the others wait for their election timeout.',
    flag(),
    true,
  ),
  leader_stickiness: optionalKey(
    'How long a node ignores vote requests after a message from the leader. 0 turns it off.',
    duration(),
    { otherwise: '`raft.election_timeout_min`' },
  ),
});

export type ElectionConfig = GroupConfig<typeof election>;
