/** The types of the key-value map's metrics. Release 0.2 declared them in core, so they stay here. */

/** @internal */
export interface QueueFigures {
  readonly name: string;
  readonly waiting: number;
  readonly delayed: number;
  readonly active: number;
  readonly dead: number;
  readonly paused: boolean;
  readonly oldestAgeMs: number;
  readonly failures: number;
  readonly evicted?: { readonly results: number; readonly ids: number };
}

/** @internal */
export interface ScheduleFigures {
  readonly name: string;
  readonly overdueMs: number;
  readonly failures: number;
  readonly missedTicks: number;
}

/**
 * The queues and cron schedules of `@raft/kv`, each sorted by name. `@raft/observability` reads them.
 * @internal
 */
export interface JobFigures {
  readonly queues: readonly QueueFigures[];
  readonly schedules: readonly ScheduleFigures[];
}
