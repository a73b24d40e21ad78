import type { RaftTuning } from '@raft/core';

/** Everything that a seed decides before the run begins. */
export interface Plan {
  readonly seed: number;
  readonly nodes: number;
  /** Machines that are no members at first. */
  readonly spares: number;
  /** Names of the kinds of faults that are on. */
  readonly faults: readonly string[];
  /** Storage is destroyed on more machines than a cluster can bear: it may stop serving, and never be wrong. */
  readonly beyondBudget: boolean;
  /** Virtual milliseconds with faults. */
  readonly safetyMs: number;
  readonly clients: number;
  /** Mean pause of a client between two calls. */
  readonly thinkMs: number;
  readonly readShare: number;
  readonly padShare: number;
  readonly padBytes: number;
  readonly snapshotPieceBytes: number;
  /** Clients with a session, which repeat a command until they know what became of it. */
  readonly sessionClients: number;
  /** Clients that leave the numbers to a `ClientSession`. */
  readonly sessionHolders: number;
  /** The state machine is durable by itself, and core does not replay the log into it. */
  readonly durableMachines: boolean;
  /** Messages travel through the wire codec. */
  readonly encoded: boolean;
  readonly tuning: RaftTuningNumbers;
  /** Leased reads are on. */
  readonly leases: boolean;
  tuningOf(node: number): Partial<RaftTuning>;
}

export type RaftTuningNumbers = Pick<
  RaftTuning,
  | 'heartbeatIntervalMs'
  | 'electionTimeoutMinMs'
  | 'electionTimeoutMaxMs'
  | 'maxAppendEntries'
  | 'maxAppendBytes'
  | 'maxInflightAppends'
  | 'maxInflightBytes'
  | 'maxUncommittedBytes'
  | 'logCacheBytes'
  | 'snapshotThreshold'
  | 'snapshotMinBytes'
  | 'snapshotChunkBytes'
  | 'trailingLogs'
  | 'trailingBytes'
  | 'replicationBatchSize'
  | 'sessionTtlMs'
  | 'maxPendingProposals'
  | 'identityRenewalMs'
  | 'scrubBytesPerSecond'
>;

type Settings = Pick<Plan, 'sessionClients' | 'sessionHolders' | 'durableMachines' | 'padShare' | 'padBytes'>;

/** What a caller may change of a plan: to shrink it, or to try something out. */
export interface PlanOverrides {
  readonly without?: readonly string[] | undefined;
  readonly only?: readonly string[] | undefined;
  readonly safetyMs?: number | undefined;
  readonly nodes?: number | undefined;
  readonly beyondBudget?: boolean | undefined;
  /** Instead of what the seed draws. */
  readonly settings?: Partial<Settings> | undefined;
  readonly tuning?: Partial<RaftTuningNumbers & Pick<RaftTuning, 'enableReadIndex'>> | undefined;
}
