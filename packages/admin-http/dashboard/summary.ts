import type { HealthStatus } from '@raft/core';
import type { NodeStatus } from '../src/client.js';
import { duration } from './format.js';

/** `critical`: writes fail, or this node is down. `degraded`: the cluster works but needs attention. */
export type Level = 'healthy' | 'degraded' | 'critical';

export interface Summary {
  readonly level: Level;
  readonly title: string;
  /** The most urgent first. */
  readonly reasons: readonly string[];
}

/** What is known of a node at one moment. */
export interface Report {
  readonly status: NodeStatus;
  readonly health: HealthStatus;
  /** The result of `node.why()`. */
  readonly why: string;
}

/** The headline of the page and its reasons. */
export function summaryOf({ status, health, why }: Report): Summary {
  const { node, stats, cluster } = status;
  if (node.state !== 'running') return { level: 'critical', title: `This node is ${node.state}`, reasons: [why] };
  if (!cluster.hasQuorum) return { level: 'critical', title: 'No quorum: nothing can be written', reasons: [why] };
  const silent = cluster.nodes
    .filter((member) => member.status !== null && member.status !== 'active')
    .map(({ id, lastContactMs }) => `${id} has been silent for ${duration(lastContactMs ?? 0)}`);
  const failed = health.checks
    .filter(({ level }) => level !== 'healthy')
    .map(({ name, message, nextStep }) => `${name}: ${message}${nextStep === null ? '' : `. Next: ${nextStep}`}`);
  const unsynced = stats.syncWrites ? [] : ['Writes do not wait for the disk: a power cut can lose acknowledged ones'];
  const reasons = [...silent, ...failed, ...unsynced];
  if (health.status === 'unhealthy') return { level: 'critical', title: 'This node is unhealthy', reasons };
  if (reasons.length === 0) return { level: 'healthy', title: 'All is well', reasons: [why] };
  const left = cluster.healthyNodes === null ? cluster.failureTolerance : cluster.healthyNodes - cluster.quorumSize;
  const tolerance = left > 0 ? `${left} more may fail` : 'if one more voter fails, nothing can be written';
  const title = silent.length > 0 ? `Works, but ${tolerance}` : 'Works, but needs a look';
  return { level: 'degraded', title, reasons: [...reasons, why] };
}
