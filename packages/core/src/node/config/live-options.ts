import type { OptionChange, OptionChanges, RaftTuning } from '../../api/tuning.js';
import {
  defaultTuning,
  invalidOptions,
  type RaftNodeOptions,
  type ResolvedOptions,
  resolveOptions,
} from './options.js';

/**
 * Which options a running node can change. The others need a restart.
 * @internal
 */
export const isHotOption: Readonly<Record<keyof RaftTuning, boolean>> = Object.freeze({
  heartbeatIntervalMs: true,
  electionTimeoutMinMs: true,
  electionTimeoutMaxMs: true,
  preVote: false,
  checkQuorum: false,
  leaderStickinessMs: true,
  diskStallTimeoutMs: true,
  loopStallTimeoutMs: true,
  leaderLeaseTimeoutMs: true,
  maxClockDrift: false,
  enableLeasedReads: false,
  enableReadIndex: true,
  stepDownOnRemove: false,
  priorityElection: false,
  priority: false,
  maxAppendEntries: false,
  maxAppendBytes: false,
  maxInflightAppends: false,
  maxInflightBytes: false,
  disablePipeline: false,
  maxUncommittedBytes: false,
  maxCommandBytes: false,
  maxPendingProposals: false,
  replicationBatchSize: false,
  maxBatchDelayMs: true,
  logCacheBytes: false,
  snapshotThreshold: true,
  snapshotMinBytes: true,
  snapshotIntervalMs: true,
  snapshotChunkBytes: true,
  snapshotBytesPerSecond: true,
  scrubBytesPerSecond: true,
  trailingLogs: true,
  trailingBytes: true,
  compactionIntervalMs: false,
  applyTimeoutMs: true,
  readTimeoutMs: true,
  membershipTimeoutMs: true,
  snapshotTimeoutMs: true,
  identityRenewalMs: false,
  sessionTtlMs: false,
  diskReserveBytes: true,
  syncWrites: false,
  maxMemoryBytes: true,
  healthCheckIntervalMs: true,
  healthCheckTimeoutMs: true,
  unhealthyThreshold: true,
  healthyThreshold: true,
  stabilizationTimeMs: true,
  maxTrailingEntries: true,
  lastContactThresholdMs: true,
  deadServerCleanup: true,
  autoRemoveAfterMs: true,
  minQuorum: true,
  statsPeriodMs: true,
  logRaftDetails: true,
});

/** A node's options as one shared object. Hot options change in place, so every part sees them. */
export class LiveOptions<C, R, Q, A> {
  readonly current: ResolvedOptions<C, R, Q, A>;

  constructor(private given: RaftNodeOptions<C, R, Q, A>) {
    this.current = resolveOptions(given);
  }

  /**
   * Applies `partial` and returns the changes. Throws `RAFT_INVALID_CONFIG` with every problem, including options that
   * are not hot.
   */
  change(partial: Partial<RaftTuning>): OptionChanges {
    const unknown = Object.keys(partial).filter((name) => !Object.hasOwn(defaultTuning, name));
    // The cache size is derived from the memory limit only when the node is created.
    const { logCacheBytes } = this.current;
    const next = resolveOptions({ logCacheBytes, ...this.given, ...partial }, false);
    const changes: { [name: string]: OptionChange } = {};
    for (const name of Object.keys(defaultTuning) as (keyof RaftTuning)[]) {
      if (next[name] !== this.current[name]) changes[name] = { from: this.current[name], to: next[name] };
    }
    const cold = Object.keys(changes).filter((name) => !isHotOption[name as keyof RaftTuning]);
    const problems = [
      ...unknown.map((name) => `${name} is not an option that can be changed`),
      ...cold.map((name) => `${name} needs a restart`),
    ];
    if (problems.length > 0) throw invalidOptions(problems, false);
    this.given = { ...this.given, ...partial };
    for (const name of Object.keys(changes) as (keyof RaftTuning)[])
      Object.assign(this.current, { [name]: next[name] });
    return changes;
  }
}
