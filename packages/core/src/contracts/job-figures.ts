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
}

/** @internal */
export interface ScheduleFigures {
  readonly name: string;
  readonly overdueMs: number;
  readonly failures: number;
  readonly missedTicks: number;
}

/**
 * The queues and cron schedules of `@raft/kv`, each in the order of their names, on their way to `@raft/observability`.
 * @internal
 */
export interface JobFigures {
  readonly queues: readonly QueueFigures[];
  readonly schedules: readonly ScheduleFigures[];
}
