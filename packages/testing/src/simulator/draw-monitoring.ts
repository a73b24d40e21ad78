import type { RaftTuning } from '@raft/core';
import type { Rng } from './engine/random.js';

type MonitoringSettings = Pick<
  RaftTuning,
  | 'loopStallTimeoutMs'
  | 'stabilizationTimeMs'
  | 'maxTrailingEntries'
  | 'deadServerCleanup'
  | 'autoRemoveAfterMs'
  | 'minQuorum'
  | 'healthCheckIntervalMs'
  | 'maxVoters'
>;

/** Draws the settings of the watchdogs, health checks and autopilot. */
export function drawMonitoring(rng: Rng, electionTimeoutMaxMs: number, faults: readonly string[]): MonitoringSettings {
  const settings = {
    loopStallTimeoutMs: electionTimeoutMaxMs * rng.pick([0.3, 1, 1]),
    stabilizationTimeMs: rng.pick([0, 500, 10_000]),
    maxTrailingEntries: rng.pick([1, 250]),
    // Only a membership change brings a removed member back.
    deadServerCleanup: faults.includes('membership') && rng.chance(0.3),
    autoRemoveAfterMs: rng.scaled(1_000, 60_000),
    minQuorum: rng.pick([0, 2, 3]),
    healthCheckIntervalMs: rng.scaled(5_000, 120_000),
  };
  return { ...settings, maxVoters: rng.chance(0.25) ? Math.max(1, settings.minQuorum) + rng.int(1, 2) : 0 };
}
