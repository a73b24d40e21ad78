import { type GroupConfig, group, key } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';
import { flag } from '../schema/value-type.js';

export const health = group('Checks of this node: storage, transport, lag, disk space, event loop, clock.', {
  enabled: key('Run health checks.', flag(), true, { live: true }),
  ...tuningKeys('health', {
    check_interval: { about: 'The interval between health checks.', min: 1 },
    timeout: 'How long one check may take before it counts as failed.',
    unhealthy_threshold: 'Consecutive failures that make the node unhealthy.',
    healthy_threshold: 'Consecutive successes that make the node healthy again.',
  }),
});

export type HealthConfig = GroupConfig<typeof health>;
