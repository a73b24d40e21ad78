import type { RaftTuning } from '@raft/core';
import type { RaftTuningNumbers } from './draw-tuning.js';

/** Everything that a seed decides before the run begins. */
export interface Plan {
  readonly seed: number;
  readonly nodes: number;
  /** Hosts that are not members at first. */
  readonly spares: number;
  /** Further hosts, which the fault `membership` adds as learners and never promotes. Default 0. */
  readonly learners?: number;
  /** Names of the kinds of faults that are on. */
  readonly faults: readonly string[];
  /** The application version that every host has in the end. Default 1. */
  readonly latestVersion?: number;
  /** Storage is destroyed on more hosts than the cluster tolerates. It may become unavailable, but must stay safe. */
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
  /** Clients with a session, which retry a command until they know its outcome. */
  readonly sessionClients: number;
  /** Clients that use a `ClientSession` for their sequence numbers. */
  readonly sessionHolders: number;
  /** The state machine is persistent, so core does not replay the log into it. */
  readonly durableMachines: boolean;
  /** Messages travel through the wire codec. */
  readonly encoded: boolean;
  readonly tuning: RaftTuningNumbers;
  /** Leased reads are on. */
  readonly leases: boolean;
  tuningOf(node: number): Partial<RaftTuning>;
}

type Settings = Pick<Plan, 'sessionClients' | 'sessionHolders' | 'durableMachines' | 'padShare' | 'padBytes'>;

/** Overrides of a plan, for shrinking or experiments. */
export interface PlanOverrides {
  readonly without?: readonly string[] | undefined;
  /** Kinds that are on in addition to those that the seed draws. */
  readonly with?: readonly string[] | undefined;
  readonly only?: readonly string[] | undefined;
  readonly safetyMs?: number | undefined;
  readonly nodes?: number | undefined;
  readonly beyondBudget?: boolean | undefined;
  /** Instead of what the seed draws. */
  readonly settings?: Partial<Settings> | undefined;
  readonly tuning?: Partial<RaftTuningNumbers & Pick<RaftTuning, 'enableReadIndex'>> | undefined;
}
