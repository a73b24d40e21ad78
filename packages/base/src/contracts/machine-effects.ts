/** What a definition's command can do beyond its own state, as the definition, the map and the node see it. */
import type { EntryContext } from './entry-context.js';

/**
 * The `code` in the `reason` of a rejection that the library makes for a state machine beside the map. They are results
 * of logged commands, so they never change.
 */
export const machineRejections = Object.freeze({
  /** Some member cannot apply the command yet. Clients report it as `RAFT_UNSUPPORTED_VERSION`. */
  notDeployed: 'MACHINE_NOT_DEPLOYED',
  conditionFailed: 'MAP_CONDITION_FAILED',
  /** The field `ofMap` has the map's own reason. */
  stepRejected: 'MAP_STEP_REJECTED',
} as const);

/**
 * The steps and conditions that one command has for the map. Each method throws `CommandRejected` if the map does not
 * accept them, and then leaves no trace in the map. Any other error must stop the node.
 */
export interface MapWrites {
  /** Takes a value that nothing else refers to. */
  add(step: unknown): void;
  require(condition: unknown): void;
  /** A checksum of the steps. */
  readonly checksum: number;
  /** The share of one command's limits that the steps and conditions take, from 0 to 1. */
  readonly load: number;
  /** Throws what `commit` would throw, and changes nothing. */
  check(): void;
  /** Applies the steps as one transaction. It cannot be undone, so the command must then succeed. */
  commit(): void;
}

/** Throws `CommandRejected` while the map's version is too low. */
export type BeginMapWrites = (entry: EntryContext) => MapWrites;

/** A timer whose command was rejected. */
export interface TimerFailure {
  /** The part whose timer it is: see `VersionedParts`. */
  readonly part?: string;
  readonly command: string;
  readonly key: string | undefined;
  readonly index: number;
  readonly error: Error;
  /** The delay until it runs again; undefined if it has ended. */
  readonly retryInMs: number | undefined;
}

/** The part of `MachineHooks` for steps and timers. */
export interface EffectHooks {
  /** Called once for a part that runs beside the map. */
  useMap?(begin: BeginMapWrites): void;
  /** Called once at the start, with the function that logs and counts a timer's failure. */
  onTimerFailure?(report: (failure: TimerFailure) => void): void;
  /**
   * A hash of all steps and failed timers so far; 0 for none. It joins the recorded outcome of each call, so that a replay
   * notices changed code at the very entry.
   */
  effectsHash?(): number;
  /** Whether only a command can set a wake time, and neither the initial state nor a migration. */
  readonly wakesOnlyAfterCommands?: boolean;
}
