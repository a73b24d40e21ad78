import type { ClusterInfo, HealthFinding, HealthProbe } from '@raft/base';
import { stuckAdvice } from '../../telemetry/machine-call.js';

/** Short delays are normal under load; only longer ones count as lag. */
const maxLagMs = 5_000;

export interface ReplicationLagCheckParts {
  clusterInfo(): ClusterInfo;
  /** How long the oldest committed entry has been waiting to be applied here. */
  applyLagMs(): number;
  /** Names the call of the state machine that the entries wait for, if one takes long. */
  stuckCall?(): string | undefined;
}

/** Whether this node has applied what is committed, and on the leader whether the others have the log. */
export function replicationLagCheck({ clusterInfo, applyLagMs, stuckCall }: ReplicationLagCheckParts): HealthProbe {
  return () => {
    const { nodes, commitIndex, lastApplied } = clusterInfo();
    const ownLagMs = applyLagMs();
    if (ownLagMs >= maxLagMs) return catchesUp(commitIndex - lastApplied, ownLagMs, stuckCall?.());
    const slow = nodes.filter(({ lagMs }) => lagMs !== null && lagMs >= maxLagMs);
    if (slow.length === 0) return { level: 'healthy', message: `all entries up to ${lastApplied} are applied` };
    const described = slow.map(({ id, lag, lagMs }) => `${id} by ${lag} entries, ${Math.round(lagMs! / 1_000)} s`);
    const message = `members are behind: ${described.join('; ')}`;
    return { level: 'degraded', message, nextStep: 'check their disks, their load and the network to them' };
  };
}

function catchesUp(entries: number, ms: number, stuckCall: string | undefined): HealthFinding {
  const message = `${entries} committed entries are not applied here, for ${Math.round(ms / 1_000)} s`;
  if (stuckCall !== undefined) return { level: 'degraded', message: `${message}: ${stuckCall}`, nextStep: stuckAdvice };
  return {
    level: 'degraded',
    message,
    nextStep:
      'wait while it catches up; if this persists, the state machine is too slow: send fewer commands, or make them cheaper',
  };
}
