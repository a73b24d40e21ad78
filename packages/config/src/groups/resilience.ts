import { type GroupConfig, group, key } from '../schema/key.js';
import { count, decimal, duration, flag } from '../schema/value-type.js';

const live = { live: true };

export const resilience = group(
  'Retries and circuit breakers for unresponsive peers and registries. Votes and heartbeats are never held back.',
  {
    enable_retry: key('Retry operations that are safe to repeat.', flag(), true, live),
    max_retries: key('The maximum number of retries.', count(), 3, live),
    retry_delay: key(
      'The backoff limit for the first retry; the actual delay is random below it.',
      duration({ min: 1 }),
      100,
      live,
    ),
    retry_backoff_factor: key(
      'The factor by which the backoff limit grows with each retry.',
      decimal({ min: 1, max: 100 }),
      2,
      live,
    ),
    max_retry_delay: key('The maximum backoff.', duration({ min: 1 }), 5_000, live),
    enable_circuit_breaker: key('Suspend attempts to reach a peer that keeps failing.', flag(), true, live),
    circuit_breaker_threshold: key('Consecutive failures that open the circuit.', count({ min: 1 }), 5, live),
    circuit_breaker_timeout: key(
      'How long the circuit stays open before one trial attempt.',
      duration({ min: 1 }),
      30_000,
      live,
    ),
  },
);

export type ResilienceConfig = GroupConfig<typeof resilience>;
