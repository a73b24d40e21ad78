import type { RaftTuning } from '@raft/core';
import type { Rng } from './engine/random.js';

/** The tuning options that a seed draws for all its nodes. */
export type RaftTuningNumbers = Readonly<ReturnType<typeof drawTuningNumbers>>;

export function drawTuningNumbers(rng: Rng, isLarge: boolean) {
  // Most heartbeats carry nothing new, so long intervals halve the steps for the same faults.
  const heartbeatIntervalMs = rng.pick(isLarge ? [500] : [100, 200, 350, 500]);
  const electionTimeoutMinMs = heartbeatIntervalMs * rng.int(3, 7);
  const keepsMuch = rng.chance(0.15);
  return {
    heartbeatIntervalMs,
    electionTimeoutMinMs,
    electionTimeoutMaxMs: electionTimeoutMinMs * rng.between(1.3, 2.2),
    maxAppendEntries: rng.pick([1, 4, 32, 4_096]),
    maxAppendBytes: rng.pick([200, 2_000, 1_048_576]),
    maxInflightAppends: rng.pick([1, 2, 4, 8, 64]),
    maxInflightBytes: rng.pick([1_000, 20_000, 16_777_216]),
    maxUncommittedBytes: rng.pick([2_000, 20_000, 67_108_864]),
    logCacheBytes: rng.pick([0, 500, 5_000, 67_108_864]),
    snapshotThreshold: keepsMuch ? 10_000 : rng.int(20, 200),
    snapshotMinBytes: 0,
    snapshotChunkBytes: rng.pick([100, 700, 4_096, 1_048_576]),
    trailingLogs: keepsMuch ? 10_000 : rng.pick([0, 1, 10, 50]),
    trailingBytes: rng.pick([0, 70_000, 67_108_864]),
    replicationBatchSize: rng.pick([1, 8, 4_096]),
    sessionTtlMs: rng.pick([5_000, 30_000, 3_600_000]),
    maxPendingProposals: rng.pick([8, 100_000, 100_000]),
    identityRenewalMs: rng.pick([0, 20_000, 120_000]),
    scrubBytesPerSecond: rng.pick([0, 100_000, 10_000_000]),
  } satisfies Partial<RaftTuning>;
}
