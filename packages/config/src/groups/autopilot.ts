import { type GroupConfig, group } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';

export const autopilot = group('Promotion of learners and removal of dead members.', {
  ...tuningKeys('autopilot', {
    stabilization_time: 'How long a learner must have been healthy before it is promoted to voter.',
    max_trailing_entries:
      'A learner that lags the leader by more than this is unhealthy. Entries in transit do not count.',
    last_contact_threshold: 'A learner whose response is overdue by more than this is unhealthy.',
    dead_server_cleanup: 'Remove members that have failed, as long as the others can do without them.',
    auto_remove_after: 'How long a member must have been silent before it is removed. 0: until it counts as failed.',
    min_quorum: 'Never leave fewer voters than this.',
    max_voters: 'With this many voters, further members wait as learners for a vacancy. 0: no limit.',
  }),
});

export type AutopilotConfig = GroupConfig<typeof autopilot>;
