import type { HealthCheck, MemberReport } from '@raft/core';
import type { ClusterProblem, ClusterView } from './types.js';
import { listed } from './words.js';

export const memberDown = 'a-member-is-down-or-lags';
const writesAreSlow = 'writes-are-slow';

export const runbookOfCheck: Readonly<Record<string, string>> = {
  'disk-space': 'disk-full',
  quota: 'the-map-is-full',
  'state-hashes': 'members-differ',
  storage: 'slow-disk',
  'event-loop': 'frequent-elections',
  'replication-lag': memberDown,
  transport: 'addresses',
  certificates: 'a-certificate-expires',
  host: writesAreSlow,
  'config-reload': 'a-change-is-rejected',
};

/** A program may have checks of its own with these names, which the runbook does not explain. */
export const runbookOfBuiltIn: Readonly<Record<string, string>> = {
  'state-machine': writesAreSlow,
  overload: writesAreSlow,
  snapshots: 'snapshots-fail',
  zones: 'one-zone-has-too-many-voters',
};

/** The messages of these checks have a member's own figures, so they differ although the finding is the same. */
const checksWithFigures = ['storage', 'event-loop', 'disk-space', 'memory', 'state-machine', 'overload', 'snapshots'];

const unsynced: ClusterProblem = {
  message: 'writes do not wait for the disk: a power cut can lose acknowledged ones',
  nextStep: 'turn synced writes on',
  runbook: 'writes-are-not-synced',
};

interface Finding {
  /** As the first of the members has it. */
  readonly problem: ClusterProblem;
  readonly ids: string[];
  hasOtherFigures: boolean;
}

const hasUnapplied = ({ stats }: MemberReport): boolean => stats.lastApplied < stats.commitIndex;

/** Failed checks, without those that only repeat a missing member or quorum. Members with one finding share a line. */
export function findings({ members, hasQuorum }: Pick<ClusterView, 'members' | 'hasQuorum'>): ClusterProblem[] {
  const isAbsent = (id: string): boolean => members.some((member) => member.id === id && member.state !== 'up');
  const found = new Map<string, Finding>();
  const add = (id: string, problem: ClusterProblem, key = problem.message): void => {
    const finding = found.get(key) ?? { problem, ids: [], hasOtherFigures: false };
    finding.ids.push(id);
    finding.hasOtherFigures ||= problem.message !== finding.problem.message;
    found.set(key, finding);
  };
  for (const { id, checks, report, state } of members) {
    if (report === null || state !== 'up') continue;
    const repeats: Readonly<Record<string, boolean>> = {
      quorum: true,
      'raft-node': !hasQuorum,
      transport: report.links.every((link) => link.lost === null || isAbsent(link.id)),
      'replication-lag':
        !hasUnapplied(report) && report.cluster.nodes.some((one) => isAbsent(one.id) && (one.lag ?? 0) > 0),
    };
    for (const check of checks) {
      const { name, level, nextStep, isCustom } = check;
      if (level === 'healthy' || repeats[name] === true) continue;
      // A storage that is unhealthy has an error in place of a figure.
      const hasFigures = !isCustom && checksWithFigures.includes(name) && (level === 'degraded' || name !== 'storage');
      add(id, problemOf(check, report), hasFigures ? `${name} ${level} ${nextStep}` : undefined);
    }
    if (!report.stats.syncWrites) add(id, unsynced);
  }
  return [...found.values()].map(({ problem, ids, hasOtherFigures }) => ({
    ...problem,
    message: `on ${listed(ids)}, ${problem.message}${hasOtherFigures ? ` (as ${ids[0]} reports it)` : ''}`,
  }));
}

function problemOf(check: HealthCheck, report: MemberReport): ClusterProblem {
  const { name, message, nextStep, isCustom } = check;
  return {
    // The name is not repeated, as in `event-loop delay p99: 18 ms`.
    message: message.startsWith(`${name} delay`) ? message : `${name}: ${message}`,
    nextStep,
    runbook: runbookOf(check, report),
    ...(isCustom && { isCustom }),
  };
}

function runbookOf({ name, level, isCustom }: HealthCheck, report: MemberReport): string | null {
  // Only the delay of an unhealthy event loop is long enough for an election.
  if (name === 'event-loop' && level === 'degraded') return writesAreSlow;
  if (name === 'replication-lag' && hasUnapplied(report)) return writesAreSlow;
  return runbookOfCheck[name] ?? (isCustom ? undefined : runbookOfBuiltIn[name]) ?? null;
}
