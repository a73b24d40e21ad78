import type { ClusterInfo, HealthProbe } from '@raft/base';

export interface QuorumCheckParts {
  clusterInfo(): ClusterInfo;
  why(): string;
}

/** No quorum is `unhealthy`. Missing voters are `degraded`, because they reduce the failure tolerance. */
export function quorumCheck({ clusterInfo, why }: QuorumCheckParts): HealthProbe {
  return () => {
    const { hasQuorum, healthyNodes, clusterSize, quorumSize, leader } = clusterInfo();
    if (!hasQuorum) return { level: 'unhealthy', message: why() };
    if (healthyNodes === null) return { level: 'healthy', message: `the leader ${leader} is reachable` };
    const message = `${healthyNodes} of ${clusterSize} voters are active, and ${quorumSize} are needed`;
    if (healthyNodes === clusterSize) return { level: 'healthy', message };
    return { level: 'degraded', message, nextStep: 'bring back the missing voters before another fails' };
  };
}
