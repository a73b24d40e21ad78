import type { Schedule } from '../calendar/schedule.js';
import type { Kv } from '../keys.js';
import type { Reporter } from './reporter.js';
import type { CronOptions } from './types.js';

/** The two steps in which an instance stops. */
export interface Stop {
  /** No more ticks are claimed. */
  readonly stopping: AbortSignal;
  /** The time for a run to finish is over. */
  readonly aborting: AbortSignal;
}

/** The checked arguments of one call of `cron`. */
export interface Setup extends Required<Pick<CronOptions, 'missed' | 'graceMs' | 'ttlMs'>> {
  readonly kv: Kv;
  readonly name: string;
  readonly prefix: string;
  readonly schedule: Schedule;
  readonly timeoutMs: number | undefined;
  /** How late an overload may make a tick. Only a `graceMs` that the caller has chosen limits that. */
  readonly overloadGraceMs: number;
  readonly reporter: Reporter;
}
