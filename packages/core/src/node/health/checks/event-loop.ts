import type { HealthProbe } from '../../../api/health.js';

export interface EventLoopCheckParts {
  readonly options: { readonly heartbeatIntervalMs: number; readonly electionTimeoutMinMs: number };
  /** Event-loop delay p99. */
  delayMs(): number;
}

const nextStep = 'find the blocking code with `node --cpu-prof`, and move it to a worker thread';

/** A loop that is late by a heartbeat is `degraded`; by an election timeout, `unhealthy`: it would lose leadership. */
export function eventLoopCheck({ options, delayMs }: EventLoopCheckParts): HealthProbe {
  return () => {
    const delay = delayMs();
    const message = `event-loop delay p99: ${Math.ceil(delay)} ms`;
    if (delay >= options.electionTimeoutMinMs) return { level: 'unhealthy', message, nextStep };
    return delay >= options.heartbeatIntervalMs
      ? { level: 'degraded', message, nextStep }
      : { level: 'healthy', message };
  };
}
