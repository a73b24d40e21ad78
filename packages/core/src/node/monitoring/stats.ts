import type { DiskSpace, Stats } from '@raft/base';
import type { NodeStatus } from '@raft/base/internal';
import type { Described } from './cluster-info.js';
import { clusterInfo } from './cluster-info.js';

interface AnyRuntime extends Described {
  readonly elections: { readonly won: number; readonly failed: number };
  readonly disk: { readonly space: DiskSpace | null; readonly why: string | null };
  readonly snapshots: { readonly total: number };
  readonly proposals: { readonly pending: number };
  readonly sessions: { readonly size: number };
  readonly runner: {
    readonly version: number;
    readonly appliedCommands: number;
    readonly rejectedCommands: number;
    readonly replayedCommands: number;
    readonly replayedRejections: number;
    readonly timerFailures: { readonly total: number };
  };
}

type Lifecycle = Pick<Stats, 'nodeId' | 'clusterId' | 'state' | 'syncWrites' | 'startedAt' | 'uptimeMs'>;

/** A node's metrics; after it has stopped, their last values. */
export function statsOf(lifecycle: Lifecycle, runtime: AnyRuntime | null): Stats {
  const live = liveOnly(lifecycle, runtime);
  const { clusterSize, healthyNodes, hasQuorum, leader } = clusterInfo(lifecycle.clusterId, live);
  const usage = runtime?.nodeMonitor.quota.usage;
  const space = runtime?.disk.space;
  return {
    ...lifecycle,
    status: statusOf(lifecycle, hasQuorum),
    role: live?.replica.publicRole ?? 'follower',
    leaderId: leader,
    clusterSize,
    healthyNodes,
    hasQuorum,
    ...consensusStats(runtime),
    ...operationStats(runtime),
    ...latencyStats(runtime),
    ...(live?.disk.why && { rejectsWrites: true }),
    ...(usage && { stateBytes: usage.bytes, quotaBytes: usage.quotaBytes }),
    ...(space && space.totalBytes > 0 && { diskUsedRatio: 1 - space.freeBytes / space.totalBytes }),
  };
}

/** A stopped node's view of the cluster is stale, so it is not exposed. */
function liveOnly({ state }: Lifecycle, runtime: AnyRuntime | null): AnyRuntime | null {
  return state === 'running' || state === 'stopping' ? runtime : null;
}

function statusOf({ state }: Lifecycle, hasQuorum: boolean): NodeStatus {
  if (state === 'failed') return 'failed';
  if (state !== 'running') return 'inactive';
  return hasQuorum ? 'active' : 'suspected';
}

function consensusStats(runtime: AnyRuntime | null) {
  const replica = runtime?.replica;
  const log = replica?.log;
  const snapshot = log?.snapshot;
  return {
    term: replica?.term ?? 0,
    commitIndex: replica?.commit ?? 0,
    ...(replica && replica.leaderCommit > replica.commit && { leaderCommitIndex: replica.leaderCommit }),
    lastApplied: runtime?.applied.current ?? 0,
    lastLogIndex: log?.lastIndex ?? 0,
    lastLogTerm: log?.lastTerm ?? 0,
    firstLogIndex: log?.firstIndex ?? 0,
    logEntries: log === undefined ? 0 : log.lastIndex - log.start.index,
    logSize: log?.sizes.bytes ?? 0,
    snapshotIndex: snapshot?.index ?? 0,
    snapshotTerm: snapshot?.term ?? 0,
    snapshotsTotal: runtime?.snapshots.total ?? 0,
    lastSnapshotAt: snapshot?.created ?? null,
    leaderElections: runtime?.elections.won ?? 0,
    electionsFailed: runtime?.elections.failed ?? 0,
  } as const;
}

function operationStats(runtime: AnyRuntime | null) {
  const { replayedCommands = 0, replayedRejections = 0 } = runtime?.runner ?? {};
  const failedTimers = runtime?.runner.timerFailures.total ?? 0;
  return {
    appliedOps: runtime?.runner.appliedCommands ?? 0,
    failedOps: runtime?.runner.rejectedCommands ?? 0,
    ...(replayedCommands > 0 && { replayedOps: replayedCommands, replayedFailedOps: replayedRejections }),
    ...(failedTimers > 0 && { failedTimers }),
    operationsPerSecond: runtime?.nodeMonitor.operationsPerSecond ?? 0,
    errorRate: runtime?.nodeMonitor.errorRate ?? 0,
    sessions: runtime?.sessions.size ?? 0,
    inflightProposals: runtime?.proposals.pending ?? 0,
    uncommittedBytes: runtime?.replica.leadership?.uncommittedBytes ?? 0,
    memoryBytes: runtime?.nodeMonitor.memory.bytes ?? 0,
  };
}

function latencyStats(runtime: AnyRuntime | null) {
  const { applyLatency, syncLatency, loopDelay } = runtime?.nodeMonitor ?? {};
  return {
    avgApplyLatencyMs: applyLatency?.mean ?? 0,
    applyLatencyP50Ms: applyLatency?.percentile(0.5) ?? 0,
    applyLatencyP95Ms: applyLatency?.percentile(0.95) ?? 0,
    applyLatencyP99Ms: applyLatency?.percentile(0.99) ?? 0,
    storageSyncP50Ms: syncLatency?.percentile(0.5) ?? 0,
    storageSyncP99Ms: syncLatency?.percentile(0.99) ?? 0,
    loopDelayP99Ms: loopDelay?.percentile(0.99) ?? 0,
  };
}
