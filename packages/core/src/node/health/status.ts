import type { ClusterInfo, HealthCheck, HealthStatus, NodeState } from '@raft/base';
import type { HealthResults } from './monitor.js';

export interface StatusParts {
  readonly state: NodeState;
  readonly results: HealthResults;
  readonly cluster: ClusterInfo;
  readonly wallNow: number;
  why(): string;
}

/** The last round's results with the current cluster state. A node that is not running is always unhealthy. */
export function healthStatus({ state, results, cluster, wallNow, why }: StatusParts): HealthStatus {
  const { leader, hasQuorum, totalNodes, activeNodes } = cluster;
  const { status, checks, lastCheck } = state === 'running' ? results : down(why(), wallNow);
  return { healthy: status !== 'unhealthy', status, leader, hasQuorum, totalNodes, activeNodes, checks, lastCheck };
}

function down(message: string, checkedAt: number): HealthResults {
  const check: HealthCheck = {
    name: 'raft-node',
    healthy: false,
    level: 'unhealthy',
    message,
    nextStep: null,
    durationMs: 0,
    checkedAt,
  };
  return { status: 'unhealthy', checks: [check], lastCheck: checkedAt };
}
