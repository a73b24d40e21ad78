import type { HealthCheck, MemberReport } from '@raft/core';
import { duration, plainCause, type Reword, rewordedAdvice } from './words.js';

/** A member's checks, corrected by what the whole cluster knows, the worst first. */
export function checksOf(report: MemberReport, hasQuorum: boolean, reword: Reword): readonly HealthCheck[] {
  const order = ['unhealthy', 'degraded', 'healthy'];
  return report.health.checks
    .map((check) => ({ ...check, ...correction(check, report, hasQuorum) }))
    .map((check) => rewordedAdvice(check, reword))
    .sort((a, b) => order.indexOf(a.level) - order.indexOf(b.level));
}

function correction({ name, level }: HealthCheck, report: MemberReport, hasQuorum: boolean): Partial<HealthCheck> {
  const lost = report.links.flatMap(({ id, lost: loss }) =>
    loss === null ? [] : [`${id} (${plainCause(loss.reason)}, for ${duration(loss.forMs)})`],
  );
  if (name === 'transport' && lost.length > 0) return { message: `unreachable: ${lost.join(', ')}` };
  if (hasQuorum && report.cluster.hasQuorum) return {};
  // A follower believes in its leader for an election timeout longer than the cluster has one.
  if (name === 'quorum' && report.cluster.hasQuorum) {
    return { level: 'unhealthy', healthy: false, message: 'no leader has contact with a quorum' };
  }
  if (name === 'raft-node' && level === 'healthy') {
    return { level: 'degraded', message: 'the node runs, but cannot serve writes without a leader' };
  }
  return {};
}
