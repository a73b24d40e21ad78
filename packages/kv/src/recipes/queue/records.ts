/**
 * Reads the values of a queue's keys. Anyone can write those, so a value that is not valid counts as absent, and
 * nothing throws.
 */

import { type Fields, isObject, valueProblem } from '../../checks/fields.js';
import type { JsonValue } from '../../json.js';
import type { KvRecord } from '../../store/record.js';
import { since as versions } from '../../versions.js';
import { queueSettingsProblem, retentionProblem, scheduleProblem } from './checks.js';
import { optionsProblemAt } from './job-options.js';
import type { KvEvictions, KvJobOptions, KvQueueLimits, KvRetention, KvScheduleRule } from './types.js';

export interface Meta extends Omit<KvJobOptions, 'delayMs' | 'runAt'> {
  /** When a delayed job is due: `due` on the map's `ElapsedClock`, and `dueAt` as an estimated date. */
  readonly due?: number | undefined;
  readonly dueAt?: number | undefined;
  /** The map's sequence number when the job last became due. Default: its id. */
  readonly since?: number | undefined;
  /** The attempts that are used up. */
  readonly failures?: number | undefined;
  readonly error?: string | undefined;
  readonly failedAt?: number | undefined;
  /** Deliveries up to this token have failed or were released, and can no longer be acknowledged. */
  readonly ended?: number | undefined;
  readonly stalls?: number | undefined;
  /** Only in application version 4: the job's latest claim expired before its worker reported an outcome. */
  readonly hasStalled?: true | undefined;
  /** The job is a *suspect*: it has stalled or been interrupted so often that it may be what crashes its workers. */
  readonly isSuspect?: true | undefined;
  /** The number of its interrupted runs, and how many of them followed an uncaught exception. Read them with `stopsOf`. */
  readonly stops?: number | undefined;
  readonly crashes?: number | undefined;
  /**
   * Application versions 5 and 6 count this instead of `stops` and `crashes`. It does not reduce the number of stops
   * that the job is allowed, so an upgrade brings no job closer to failing.
   */
  readonly interruptions?: number | undefined;
  /** The job has lost its place in the queue, and is delivered after the job with this sequence number. */
  readonly behind?: number | undefined;
  /** The number of deliveries in a row that have ended by `nack`. */
  readonly nacks?: number | undefined;
  /**
   * The token of a delivery whose worker has announced its shutdown with an `excuse` step. If that claim expires, it
   * counts as an interruption and not as a stall. `isEarly` and `isCrash` are copied from that step.
   */
  readonly excused?: number | undefined;
  readonly isEarly?: boolean | undefined;
  readonly isCrash?: boolean | undefined;
  /**
   * When the job began to wait for room in the map (see `parking.ts`), on the map's `ElapsedClock`. The field stays
   * until the job's next run has ended.
   */
  readonly parkedAt?: number | undefined;
  /** The unused bytes of the quota when the job was parked, if any. */
  readonly room?: number | undefined;
  /** The elapsed time at which the job became a dead letter. */
  readonly diedAt?: number | undefined;
  /** While the job is a dead letter, its group waits for it. Those that died before application version 10 lack this. */
  readonly holdsGroup?: true | undefined;
  /** The transition that wrote this value, for watchers. */
  readonly event?: 'failed' | 'stalled' | 'released' | 'removed' | undefined;
  /** The schedule that has pushed the job, and for which date. */
  readonly schedule?: string | undefined;
  readonly tick?: number | undefined;
}

export interface Retention extends KvRetention {
  /**
   * When the retention rules were first set, on the map's `ElapsedClock`. Jobs that finished under application version
   * 3 have no end time on that clock, so their age counts from here.
   */
  readonly since: number;
  readonly evicted?: KvEvictions | undefined;
}

export interface StoredSchedule {
  /** `due` is the elapsed time at which the map next checks the schedule, and `tick` is the date of its next tick. */
  readonly due: number;
  readonly tick: number;
  /** The date on which the schedule last pushed a job; 0 if it never has. */
  readonly ranAt: number;
  readonly rule: KvScheduleRule;
  readonly job: KvJobOptions;
}

export interface Settings extends KvQueueLimits {
  readonly paused: boolean;
}

/**
 * The recent claims that count towards the queue's rate limit, in groups, oldest first. Each pair has the
 * `ElapsedClock` time of the group's latest claim, and its number of claims.
 */
export type Window = readonly (readonly [time: number, count: number])[];

export const noRetention: Retention = Object.freeze({ completed: null, dead: null, since: 0 });
export const noMeta: Meta = Object.freeze({});
export const noSettings: Settings = Object.freeze({ paused: false, concurrency: null, rate: null });

/** Longer values are not parsed, because this work is not metered. The queue itself never writes that much. */
const maxParsedLength = 32 * 1024;
/**
 * Stored options are checked as this version does, whichever the map has. Indexes keep what they have read across an
 * upgrade, so a value must be valid at all versions or at none. Check a later option where it is used, like `stopsOf`.
 */
const checkedVersion = versions.jobControls;
const counts = [
  ...['due', 'dueAt', 'since', 'failures', 'failedAt', 'ended', 'stalls', 'nacks', 'diedAt', 'tick'],
  ...['interruptions', 'behind'],
];

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function parsed(record: KvRecord | undefined, maxLength = maxParsedLength): unknown {
  if (record === undefined || record.text.length > maxLength) return undefined;
  try {
    return JSON.parse(record.text);
  } catch {
    return undefined;
  }
}

export function fieldsOf(record: KvRecord | undefined, maxLength?: number): Fields {
  const value = parsed(record, maxLength);
  return isObject(value) ? value : {};
}

export function metaOf(record: KvRecord | undefined): Meta {
  if (record === undefined) return noMeta;
  const fields = fieldsOf(record);
  const isValid =
    optionsProblemAt(checkedVersion, fields) === undefined &&
    counts.every((name) => fields[name] === undefined || isCount(fields[name])) &&
    (fields.error === undefined || typeof fields.error === 'string') &&
    // Reject nested objects. Unknown fields are written back with the others, and serializing a deep one could exhaust
    // the stack.
    Object.entries(fields).every(([name, value]) => name === 'backoff' || typeof value !== 'object');
  return isValid ? fields : {};
}

/**
 * Reads a job's stop and crash counts, treating invalid values as 0. `metaOf` cannot validate them, because it must
 * accept what earlier application versions accepted.
 */
export function stopsOf({ stops, crashes }: Meta): { readonly stops: number; readonly crashes: number } {
  return { stops: isCount(stops) ? stops : 0, crashes: isCount(crashes) ? crashes : 0 };
}

export function settingsOf(record: KvRecord | undefined): Settings {
  const { paused = false, concurrency = null, rate = null } = fieldsOf(record);
  const settings = { paused, concurrency, rate };
  return queueSettingsProblem(settings) === undefined ? (settings as Settings) : noSettings;
}

export function retentionOf(record: KvRecord | undefined): Retention {
  const { completed = null, dead = null, since, evicted } = fieldsOf(record);
  const { results, ids } = Object(evicted);
  const retention = { completed, dead, since, ...(isCount(results) && isCount(ids) && { evicted: { results, ids } }) };
  return isCount(since) && retentionProblem(retention) === undefined ? (retention as Retention) : noRetention;
}

export function scheduleOf(record: KvRecord | undefined): StoredSchedule | undefined {
  const { due, tick, ranAt = 0, rule, job } = fieldsOf(record);
  const schedule = { due, tick, ranAt, rule, job };
  const isValid = [due, tick, ranAt].every(isCount) && scheduleProblem(schedule, checkedVersion) === undefined;
  return isValid ? (schedule as StoredSchedule) : undefined;
}

export function progressOf(record: KvRecord | undefined): JsonValue | undefined {
  const { value } = fieldsOf(record);
  return valueProblem(value) === undefined ? (value as JsonValue) : undefined;
}

export function windowOf(record: KvRecord | undefined): Window {
  const value = parsed(record);
  const isPair = (pair: unknown): boolean => Array.isArray(pair) && pair.length === 2 && pair.every(isCount);
  return Array.isArray(value) && value.every(isPair) ? value : [];
}

export function countOf(record: KvRecord | undefined): number {
  const value = parsed(record);
  return isCount(value) && value < Number.MAX_SAFE_INTEGER ? value : 0;
}

/**
 * Parses an idle worker's key: how many jobs it has room for, and for how many it was woken. With `passes`, the worker
 * knows that the next job is suspected of crashing workers, and claims without a wake-up when it can run that job.
 */
export function waiterOf(record: KvRecord): {
  readonly wants: number;
  readonly woken: number;
  readonly passes: boolean;
} {
  const { wants, woken, passes } = fieldsOf(record);
  const bounded = (count: unknown, least: number): number =>
    isCount(count) ? Math.min(Math.max(count, least), 1e6) : least;
  return { wants: bounded(wants, 1), woken: bounded(woken, 0), passes: passes === true };
}

export function workerOf(claim: KvRecord | undefined): string | undefined {
  const value = parsed(claim);
  const worker = isObject(value) ? value.worker : value;
  return typeof worker === 'string' ? worker.slice(0, 200) : undefined;
}
