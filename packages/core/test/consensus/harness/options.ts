import type { ReplicaOptions } from '../../../src/consensus/state/options.js';

/** The default tuning, without the per-replica options. */
export const defaultOptions: Omit<ReplicaOptions, 'nodeId' | 'random'> = {
  incarnation: '',
  heartbeatIntervalMs: 150,
  electionTimeoutMinMs: 1_000,
  electionTimeoutMaxMs: 2_000,
  preVote: true,
  checkQuorum: true,
  leaderStickinessMs: 1_000,
  promisedStickinessMs: 1_000,
  diskStallTimeoutMs: 2_000,
  loopStallTimeoutMs: 2_000,
  stepDownOnRemove: true,
  leaderLeaseTimeoutMs: 900,
  maxClockDrift: 0.01,
  electionPriority: null,
  maxAppendEntries: 4_096,
  maxAppendBytes: 2 ** 20,
  maxInflightAppends: 64,
  maxInflightBytes: 16 * 2 ** 20,
  maxUncommittedBytes: 64 * 2 ** 20,
  logCacheBytes: 64 * 2 ** 20,
};

/** What a test may set for all nodes or for one. */
export type TestOptions = Partial<typeof defaultOptions>;
