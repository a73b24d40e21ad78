import type { Stats, Traffic } from '@raft/core';
import { aliases, type MetricDefinition, type MetricName, metrics } from './catalogue.js';
import type { Instruments, Reading } from './instruments.js';
import { type JobFigures, jobReadings } from './jobs.js';
import { machineReadings } from './machines.js';
import type { ObservedNode } from './observed-node.js';

type Read = (node: ObservedNode, stats: Stats) => readonly Reading[];

const one = (value: number | null): readonly Reading[] => (value === null ? [] : [{ value }]);
const flag = (value: boolean): readonly Reading[] => [{ value: value ? 1 : 0 }];

// A replay would show as a burst of traffic after each restart.
const applied: Read = (_, { appliedOps, replayedOps = 0 }) => one(appliedOps - replayedOps);
const rejected: Read = (_, { failedOps, replayedFailedOps = 0 }) => one(failedOps - replayedFailedOps);

const healthValue = { healthy: 0, degraded: 1, unhealthy: 2 } as const;
const circuitValue = { closed: 0, 'half-open': 1, open: 2 } as const;

function peers(
  node: ObservedNode,
  valueFrom: (member: ReturnType<ObservedNode['clusterInfo']>['nodes'][number]) => number | null,
) {
  return node.clusterInfo().nodes.flatMap((member) => {
    const value = member.id === node.nodeId ? null : valueFrom(member);
    return value === null ? [] : [{ value, labels: { peer: member.id } }];
  });
}

function votersByZone(node: ObservedNode): readonly Reading[] {
  const voters = new Map<string, number>();
  for (const { zone, suffrage } of node.clusterInfo().nodes) {
    if (zone !== undefined) voters.set(zone, (voters.get(zone) ?? 0) + (suffrage === 'voter' ? 1 : 0));
  }
  return [...voters].map(([zone, value]) => ({ value, labels: { member_zone: zone } }));
}

function traffic(node: ObservedNode, valueFrom: (traffic: Traffic) => number): readonly Reading[] {
  const stats = node.transportStats();
  if (stats === null) return [];
  return (['sent', 'received'] as const).flatMap((direction) => {
    return Object.entries(stats[direction]).map(([type, carried]) => ({
      value: valueFrom(carried),
      labels: { direction, type },
    }));
  });
}

/** Metrics that are read from the node's own statistics at each scrape, so that nothing is counted twice. */
const readings = {
  cluster_size: (_, { clusterSize }) => one(clusterSize),
  cluster_healthy_nodes: (_, { healthyNodes }) => one(healthyNodes),
  zone_voters: (node) => (node.isLeader ? votersByZone(node) : []),
  is_leader: ({ isLeader }) => flag(isLeader),
  has_quorum: (_, { hasQuorum }) => flag(hasQuorum),
  term: (_, { term }) => one(term),
  commit_index: (_, { commitIndex }) => one(commitIndex),
  last_applied: (_, { lastApplied }) => one(lastApplied),
  log_size: (_, { logSize }) => one(logSize),
  log_entries: (_, { logEntries }) => one(logEntries),
  operations_total: applied,
  operations_failed_total: rejected,
  timers_failed_total: (_, { failedTimers = 0 }) => one(failedTimers),
  leader_elections_total: (_, { leaderElections }) => one(leaderElections),
  snapshots_total: (_, { snapshotsTotal }) => one(snapshotsTotal),
  snapshot_bytes: ({ latestSnapshot }) => one(latestSnapshot?.size ?? null),
  replication_lag_entries: (node) => peers(node, ({ lag }) => lag),
  last_contact_seconds: (node) =>
    peers(node, ({ lastContactMs }) => (lastContactMs === null ? null : lastContactMs / 1_000)),
  proposals_pending: (_, { inflightProposals }) => one(inflightProposals),
  uncommitted_bytes: (_, { uncommittedBytes }) => one(uncommittedBytes),
  state_bytes: (_, { stateBytes = null }) => one(stateBytes),
  quota_bytes: (_, { quotaBytes = null }) => one(quotaBytes),
  disk_used_ratio: (_, { diskUsedRatio = null }) => one(diskUsedRatio),
  transport_messages_total: (node) => traffic(node, ({ messages }) => messages),
  transport_bytes_total: (node) => traffic(node, ({ bytes }) => bytes),
  transport_reconnects_total: (node) => {
    return (node.transportStats()?.peers ?? []).map(({ id, reconnects }) => ({
      value: reconnects,
      labels: { peer: id },
    }));
  },
  circuit_state: (node) => {
    return (node.transportStats()?.peers ?? []).map(({ id, circuit }) => ({
      value: circuitValue[circuit],
      labels: { peer: id },
    }));
  },
  event_loop_delay_seconds: (_, { loopDelayP99Ms }) => one(loopDelayP99Ms / 1_000),
  sessions: (_, { sessions }) => one(sessions),
  sync_writes: (_, { syncWrites }) => flag(syncWrites),
  health_status: (node) => {
    return node.health().checks.map(({ name, level }) => ({ value: healthValue[level], labels: { check: name } }));
  },
  build_info: (node) => {
    const version = node.clusterInfo().nodes.find(({ id }) => id === node.nodeId)?.version ?? 'unknown';
    return [{ value: 1, labels: { version } }];
  },
} as const satisfies Partial<Record<MetricName, Read>>;

const aliasReadings: Readonly<Record<keyof typeof aliases, Read>> = {
  operations_failed: rejected,
  operations_per_sec: (_, { operationsPerSecond }) => one(operationsPerSecond),
};

/** The metrics that a failed node still reports: an alert on a missing metric would not fire. */
const reportedAfterFailure: ReadonlySet<string> = new Set(['is_leader', 'has_quorum'] satisfies ReadMetric[]);

export type ReadMetric = keyof typeof readings;

export interface ReadingOptions {
  readonly detailed: boolean;
  readonly goNames: boolean;
}

/** Registers the metrics that are read from the node. */
export function observeReadings(node: ObservedNode, instruments: Instruments, options: ReadingOptions): void {
  const statistics = oncePerScrape(() => node.stats());
  const add = (name: string, definition: MetricDefinition, read: Read): void => {
    if (definition.detailed === true && !options.detailed) return;
    const isReported = (): boolean =>
      node.state === 'running' || (node.state === 'failed' && reportedAfterFailure.has(name));
    instruments.observe(name, definition, () => (isReported() ? read(node, statistics()) : []));
  };
  for (const [name, read] of Object.entries(readings)) add(name, metrics[name as ReadMetric], read);
  const cluster = oncePerScrape(() => node.clusterInfo());
  for (const [name, read] of Object.entries(machineReadings)) {
    add(name, metrics[name as MetricName], () => read(cluster()));
  }
  const jobs = oncePerScrape(() => ({ figures: node.jobFigures?.() as JobFigures | null | undefined }));
  for (const [name, read] of Object.entries(jobReadings)) {
    add(name, metrics[name as MetricName], () => {
      const { figures } = jobs();
      return figures ? read(figures) : [];
    });
  }
  if (!options.goNames) return;
  for (const [name, read] of Object.entries(aliasReadings)) add(name, aliases[name as keyof typeof aliases], read);
}

/** Caches a value for one event-loop iteration, so that all metrics of a scrape are consistent. */
function oncePerScrape<T extends object>(read: () => T): () => T {
  let latest: T | undefined;
  return () => {
    if (latest === undefined) {
      latest = read();
      setImmediate(() => {
        latest = undefined;
      });
    }
    return latest;
  };
}
