import type { ClusterProblem, ClusterView } from './types.js';
import { duration } from './words.js';

/** From this mean latency on, writes are not called well. */
export const slowWriteMs = 500;

/** The sections of the runbook whose findings are causes of slow writes. */
const causes: readonly (string | null)[] = ['writes-are-slow', 'slow-disk', 'frequent-elections'];

/** The latency of recent writes on the member where they are slowest. */
export interface WriteLatency {
  readonly member: string;
  readonly meanMs: number;
  /** The figures in a sentence. */
  readonly message: string;
  /** Set if the writes are slow, and no problem of the view explains that. It changes no level: an import can be slow and sound. */
  readonly unexplained: (ClusterProblem & { readonly headline: string }) | null;
}

/**
 * Null if no member has completed a write recently.
 * @internal
 */
export function writeLatencyOf(view: Pick<ClusterView, 'members' | 'problems' | 'hasQuorum'>): WriteLatency | null {
  const [slowest] = view.members
    .flatMap(({ state, report }) => (state === 'up' && report !== null ? [report.stats] : []))
    .filter(({ avgApplyLatencyMs }) => avgApplyLatencyMs > 0)
    .sort((a, b) => b.avgApplyLatencyMs - a.avgApplyLatencyMs);
  if (slowest === undefined) return null;
  const { nodeId: member, avgApplyLatencyMs: meanMs, applyLatencyP99Ms } = slowest;
  // A percentile is rounded to its bucket, which can lie below the mean of equal values.
  const figures = `${latency(meanMs)} on average (p99: ${latency(Math.max(meanMs, applyLatencyP99Ms))})`;
  const isBlocked = view.members.some(({ checks }) =>
    checks.some(({ name, level }) => name === 'host' && level !== 'healthy'),
  );
  const beyond = isBlocked ? ', plus the wait in the blocked application' : '';
  const message = `recent writes took ${figures} on ${member}, the slowest member${beyond}`;
  const isExplained = !view.hasQuorum || view.problems.some(({ runbook }) => causes.includes(runbook));
  if (meanMs < slowWriteMs || isExplained) return { member, meanMs, message, unexplained: null };
  const unexplained = {
    headline: `Writes are slow: ${latency(meanMs)} on ${member}`,
    message: `writes are slow, and no check names a cause: ${message}`,
    nextStep: 'run `raft check network`, and look for large values, an import or a recent election',
    runbook: 'writes-are-slow',
  };
  return { member, meanMs, message, unexplained };
}

const latency = (ms: number): string => (ms < 9.95 ? `${ms.toFixed(1)} ms` : duration(ms));
