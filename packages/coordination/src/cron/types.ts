import type { ReadOptions } from '@raft/core';

export interface CronOptions {
  /** An IANA name such as `Europe/Berlin`. Default `UTC`, so that instances agree whatever their own zones are. */
  readonly timeZone?: string;
  /**
   * What happens to ticks that passed while no instance could run them, or while the previous run was still going.
   *
   * - `skip`: only the latest runs, and only if it is at most `graceMs` late. Default.
   * - `once`: only the latest runs, however late.
   * - `all`: each runs, in order.
   */
  readonly missed?: 'skip' | 'once' | 'all';
  /** For `skip`. Default 30 000. */
  readonly graceMs?: number;
  /** How long the next run waits after an instance has died during one, in milliseconds. Default 10 000. */
  readonly ttlMs?: number;
  /** Gets what the job throws, and errors of the cluster. The schedule continues. Default: a process warning. */
  readonly onError?: (error: unknown) => void;
}

export interface CronContext {
  /** The scheduled time of this run. */
  readonly tick: Date;
  /** A fencing token: greater than that of every earlier run. */
  readonly token: number;
  /** Aborts when `stop` is called, or when another instance may start the next run. */
  readonly signal: AbortSignal;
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
}

export interface CronJob extends AsyncDisposable {
  /** The latest run on any instance; null before the first. */
  lastRun(options?: ReadOptions): Promise<CronRun | null>;
  /** The next scheduled time. */
  nextTick(): Date;
  /** Stops taking part, aborts the signal of a run on this instance, and waits for it. Stopping the node also ends the job. */
  stop(): Promise<void>;
}
