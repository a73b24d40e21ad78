import type { HealthProbe } from '../../../api/health.js';
import type { Clock } from '../../../contracts/clock.js';
import type { Peers } from '../../monitoring/peer-monitor.js';

export interface TransportCheckParts {
  readonly peers: Peers;
  readonly clock: Clock;
  others(): readonly string[];
}

const nextStep = 'check that they are running, and that their addresses and ports are reachable from this node';

/** Some unreachable members are `degraded`; all are `unhealthy`. */
export function transportCheck({ peers, clock, others }: TransportCheckParts): HealthProbe {
  return () => {
    const ids = others();
    if (ids.length === 0) return { level: 'healthy', message: 'there are no other members' };
    const lost = ids.filter((id) => peers.lossOf(id) !== null);
    if (lost.length === 0) return { level: 'healthy', message: `all ${ids.length} other members are reachable` };
    const described = lost.map((id) => {
      const { reason, since } = peers.lossOf(id)!;
      return `${id} (${reason}, for ${Math.round((clock.now() - since) / 1_000)} s)`;
    });
    const message = `unreachable: ${described.join(', ')}`;
    return { level: lost.length === ids.length ? 'unhealthy' : 'degraded', message, nextStep };
  };
}
