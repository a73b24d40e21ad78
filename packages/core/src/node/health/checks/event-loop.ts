import type { HealthProbe } from '@raft/base';
import type { NodeContext } from '../../context/context.js';
import { describe } from '../../telemetry/machine-call.js';
import type { SlowCalls } from '../../telemetry/slow-calls.js';

const searchAdvice =
  'check whether the process lacks CPU time or its disk stalls; if not, find the blocking code with `node --cpu-prof`';

/**
 * Checks the p99 event-loop delay. It is `degraded` from one heartbeat interval, and `unhealthy` from the minimum
 * election timeout, at which a leader can lose its leadership.
 */
export function eventLoopCheck(
  { options, clock }: NodeContext,
  delayP99Ms: () => number,
  slowCalls?: Pick<SlowCalls, 'slowestBlocking'>,
): HealthProbe {
  return () => {
    const delay = delayP99Ms();
    const message = `event-loop delay p99: ${Math.ceil(delay)} ms`;
    if (delay < Math.min(options.heartbeatIntervalMs, options.electionTimeoutMinMs)) {
      return { level: 'healthy', message };
    }
    const level = delay >= options.electionTimeoutMinMs ? 'unhealthy' : 'degraded';
    const slow = slowCalls?.slowestBlocking;
    // The delay is that of the last two periods.
    if (!slow || slow.ms < delay / 2 || clock.now() - slow.endedAt > 2 * options.statsPeriodMs) {
      return { level, message, nextStep: searchAdvice };
    }
    const cause = `${describe(slow.call)} blocked it for ${Math.round(slow.ms)} ms`;
    return { level, message: `${message}; ${cause}`, nextStep: 'make that call faster, or split it' };
  };
}
