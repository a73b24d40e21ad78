import type { HealthProbe } from '../../../api/health.js';
import type { NodeContext } from '../../context/context.js';

const nextStep = 'find the blocking code with `node --cpu-prof`, and move it to a worker thread';

/**
 * Checks the p99 event-loop delay. It is `degraded` from one heartbeat interval, and `unhealthy` from the minimum
 * election timeout, at which a leader can lose its leadership.
 */
export function eventLoopCheck({ options }: NodeContext, delayP99Ms: () => number): HealthProbe {
  return () => {
    const delay = delayP99Ms();
    const message = `event-loop delay p99: ${Math.ceil(delay)} ms`;
    if (delay >= options.electionTimeoutMinMs) return { level: 'unhealthy', message, nextStep };
    return delay >= options.heartbeatIntervalMs
      ? { level: 'degraded', message, nextStep }
      : { level: 'healthy', message };
  };
}
