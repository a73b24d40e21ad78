import type { HealthProbe } from '../../../api/health.js';
import type { NodeContext } from '../../context/context.js';
import type { Peers } from '../../monitoring/peer-monitor.js';

const nextStep = 'check that they are running, and that their addresses and ports are reachable from this node';

/** Reports `degraded` if some other members are unreachable, and `unhealthy` if all are. */
export function transportCheck({ clock, replica }: NodeContext, peers: Peers): HealthProbe {
  return () => {
    const ids = replica.others();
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
