import { defaultTuning as defaults } from '@raft/core';
import { type GroupConfig, group, key } from '../schema/key.js';
import { count, duration, flag } from '../schema/value-type.js';

export const autopilot = group('Promotion of learners and removal of dead members.', {
  stabilization_time: key(
    'How long a learner must have been healthy before it is promoted to voter.',
    duration(),
    defaults.stabilizationTimeMs,
  ),
  max_trailing_entries: key(
    'A learner that lags the leader by more than this is unhealthy.',
    count({ min: 1 }),
    defaults.maxTrailingEntries,
  ),
  last_contact_threshold: key(
    'A learner whose response is overdue by more than this is unhealthy.',
    duration({ min: 1 }),
    defaults.lastContactThresholdMs,
  ),
  dead_server_cleanup: key(
    'Remove members that have failed, as long as the others can do without them.',
    flag(),
    defaults.deadServerCleanup,
  ),
  auto_remove_after: key(
    'How long a member must have been silent before it is removed. 0: until it counts as failed.',
    duration(),
    defaults.autoRemoveAfterMs,
  ),
  min_quorum: key('Never leave fewer voters than this.', count(), defaults.minQuorum),
});

export type AutopilotConfig = GroupConfig<typeof autopilot>;
