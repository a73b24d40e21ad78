import { type GroupConfig, group, key } from '../schema/key.js';
import { flag } from '../schema/value-type.js';

export const events = group(
  'Which events are emitted. Metrics that count disabled events stay at zero. The failure of a node is always emitted.',
  {
    enabled: key('Emit events.', flag(), true),
    emit_leader_change: key('Emit leader and role events.', flag(), true),
    emit_node_events: key('Emit node events.', flag(), true),
    emit_cluster_events: key('Emit cluster events: membership and quorum.', flag(), true),
  },
);

export type EventsConfig = GroupConfig<typeof events>;
