import type { ApplyOptions, ReadOptions } from '@raft/base';
import type { JsonValue, KvOperation } from '@raft/kv';

export interface CronOptions {
  /** An IANA name such as `Europe/Berlin`. Default `UTC`, so that instances agree whatever their own zones are. */
  readonly timeZone?: string;
  /**
   * What happens to ticks that passed while no instance could run them, or while the previous run was still going.
   *
   * - `skip`: only the latest runs, and only if it is at most `graceMs` late. Default if you give `graceMs`.
   * - `once`: only the latest runs, however late. Default otherwise.
   * - `all`: each runs, in order.
   */
  readonly missed?: 'skip' | 'once' | 'all';
  /**
   * How late a tick may still run with `missed: 'skip'`, in milliseconds. Default: 30 000, and no limit for a tick that
   * an overloaded cluster holds up.
   */
  readonly graceMs?: number;
  /** How long the next run waits after an instance has died during one, in milliseconds. Default 10 000. */
  readonly ttlMs?: number;
  /**
   * After this long, a run's signal aborts and the run counts as failed. A run that ignores the signal is abandoned.
   * Default: no limit.
   */
  readonly timeoutMs?: number;
  /**
   * Gets what the job throws, runs that were broken off, errors of the cluster, and whatever blocks the schedule. The
   * schedule continues. Default: a process warning.
   */
  readonly onError?: (error: unknown) => void;
  /** Its abort stops the job on this instance, as `stop()` does. If it has aborted already, no tick runs here. */
  readonly signal?: AbortSignal | undefined;
}

export interface CronContext {
  /** The scheduled time of this run, or the time at which `runNow` asked for it. */
  readonly tick: Date;
  /** A fencing token: greater than that of every earlier run. */
  readonly token: number;
  /**
   * Aborts when a stop has waited long enough, after `timeoutMs`, or when another instance may start the next run. If a job
   * has taken the signal and returns after the abort, its run counts as broken off.
   */
  readonly signal: AbortSignal;
}

/** In place of a job: writes that commit together with the claim of their tick, and so exactly once. */
export interface CronSteps {
  /**
   * Returns steps of a transaction, such as `queue.pushStep(value)`. Every instance may call it for a tick, so it must
   * have no effects.
   */
  steps(context: Pick<CronContext, 'tick' | 'token'>): readonly KvOperation<JsonValue | object>[];
}

/** Times are in ISO 8601, by the clock of the instance that ran it. */
export interface CronRun {
  readonly tick: string;
  readonly startedAt: string;
  readonly finishedAt?: string;
  /** `interrupted`: its instance died or was cut off, and the outcome is unknown. */
  readonly state: 'running' | 'succeeded' | 'failed' | 'interrupted';
  /** The message of what the job threw. */
  readonly error?: string;
  /** The host name and process id. */
  readonly instance: string;
  /** Present if `runNow` started it. */
  readonly manual?: true;
}

export interface CronStatus {
  readonly name: string;
  /** Null for a schedule in old data, until an instance runs it again. */
  readonly expression: string | null;
  readonly timeZone: string | null;
  readonly paused: boolean;
  /** `runNow` was called, and no instance has started that run yet. */
  readonly runRequested: boolean;
  /** The next five ticks that will run, in ISO 8601. Empty while it is paused. */
  readonly nextTicks: readonly string[];
  /** For how long a tick has been due without being claimed, as when no instance is running; otherwise 0. */
  readonly overdueMs: number;
  readonly lastRun: CronRun | null;
  /** The latest run that failed or was interrupted. */
  readonly lastFailure: CronRun | null;
  readonly runs: number;
  readonly failures: number;
  /** Ticks that the policy `missed` has left out. At most 1,000 are counted at a time. */
  readonly missedTicks: number;
}

/** These methods affect every instance of the schedule in the cluster. */
export interface CronControls {
  /** No tick runs until `resume`. A run in progress continues. */
  pause(options?: ApplyOptions): Promise<void>;
  /** Continues with the next tick, without catching up on the ticks of the pause. */
  resume(options?: ApplyOptions): Promise<void>;
  /**
   * Requests one run, even while paused, without waiting for it. It starts after any run in progress. Pending requests
   * are merged.
   */
  runNow(options?: ApplyOptions): Promise<void>;
  /** Null if no instance has stored the schedule yet. */
  status(options?: ReadOptions): Promise<CronStatus | null>;
}

export interface CronSchedule extends CronControls {
  /**
   * Deletes what is stored, and returns whether there was anything. An instance that still runs the schedule starts it
   * again.
   */
  remove(options?: ApplyOptions): Promise<boolean>;
}

export interface CronJob extends CronControls, AsyncDisposable {
  /** The latest run on any instance; null before the first. */
  lastRun(options?: ReadOptions): Promise<CronRun | null>;
  /** The next scheduled time that has not run already. */
  nextTick(): Date;
  /**
   * Stops taking part, and waits for a run on this instance unless that run is the caller. After `timeoutMs` (default
   * 5 000) it aborts the run's signal, and goes on waiting. Stopping the node also ends the job.
   */
  stop(options?: { readonly timeoutMs?: number }): Promise<void>;
}
