import { defaultTuning as defaults } from '@raft/core';
import { type GroupConfig, group, key } from '../schema/key.js';
import { count, duration, flag } from '../schema/value-type.js';

export const health = group('Checks of this node: storage, transport, lag, disk space, event loop, clock.', {
  enabled: key('Run health checks.', flag(), true, { live: true }),
  check_interval: key('The interval between health checks.', duration({ min: 1 }), defaults.healthCheckIntervalMs),
  timeout: key(
    'How long one check may take before it counts as failed.',
    duration({ min: 1 }),
    defaults.healthCheckTimeoutMs,
  ),
  unhealthy_threshold: key(
    'Consecutive failures that make the node unhealthy.',
    count({ min: 1 }),
    defaults.unhealthyThreshold,
  ),
  healthy_threshold: key(
    'Consecutive successes that make the node healthy again.',
    count({ min: 1 }),
    defaults.healthyThreshold,
  ),
});

export type HealthConfig = GroupConfig<typeof health>;
