/** Reads the values of a queue's keys. Anyone can write those, so a value that is not valid counts as absent, and nothing throws. */
import { type Fields, isObject } from '../../checks/fields.js';
import type { KvRecord } from '../../store/record.js';
import { jobOptionsProblem, queueSettingsProblem } from './checks.js';
import type { KvPushStep, KvQueueLimits } from './types.js';

export interface Meta extends Pick<KvPushStep, 'priority' | 'dedupeKey' | 'group' | 'attempts' | 'backoff'> {
  /** The elapsed time at which a delayed job is due, and the date that this was expected to be. */
  readonly due?: number | undefined;
  readonly dueAt?: number | undefined;
  /** The map's sequence number when the job last became due. Default: its id. */
  readonly since?: number | undefined;
  /** The attempts that are used up. */
  readonly failures?: number | undefined;
  readonly error?: string | undefined;
  readonly failedAt?: number | undefined;
  /** Deliveries up to this token were given back, and can no longer be acknowledged. */
  readonly ended?: number | undefined;
}

export interface Settings extends KvQueueLimits {
  readonly paused: boolean;
}

/** Claims that count towards the rate limit: the elapsed time of the latest, and their number. Oldest first. */
export type Window = readonly (readonly [time: number, count: number])[];

export const noMeta: Meta = Object.freeze({});
export const noSettings: Settings = Object.freeze({ paused: false, concurrency: null, rate: null });

/** Above all that the queue writes. It bounds the work, which no meter counts. */
const maxParsedLength = 32 * 1024;
const counts = ['due', 'dueAt', 'since', 'failures', 'failedAt', 'ended'] as const;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function parsed(record: KvRecord | undefined): unknown {
  if (record === undefined || record.text.length > maxParsedLength) return undefined;
  try {
    return JSON.parse(record.text);
  } catch {
    return undefined;
  }
}

function fieldsOf(record: KvRecord | undefined): Fields {
  const value = parsed(record);
  return isObject(value) ? value : {};
}

export function metaOf(record: KvRecord | undefined): Meta {
  if (record === undefined) return noMeta;
  const fields = fieldsOf(record);
  const isValid =
    jobOptionsProblem(fields) === undefined &&
    counts.every((name) => fields[name] === undefined || isCount(fields[name])) &&
    (fields.error === undefined || typeof fields.error === 'string') &&
    // Unknown fields are written back with the others, and serializing a deep one could exhaust the stack.
    Object.entries(fields).every(([name, value]) => name === 'backoff' || typeof value !== 'object');
  return isValid ? fields : {};
}

export function settingsOf(record: KvRecord | undefined): Settings {
  const { paused = false, concurrency = null, rate = null } = fieldsOf(record);
  const settings = { paused, concurrency, rate };
  return queueSettingsProblem(settings) === undefined ? (settings as Settings) : noSettings;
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

/** The number of jobs that a waiter has room for, and for how many of them it was woken. */
export function waiterOf(record: KvRecord): { readonly wants: number; readonly woken: number } {
  const { wants, woken } = fieldsOf(record);
  const bounded = (count: unknown, least: number): number =>
    isCount(count) ? Math.min(Math.max(count, least), 1e6) : least;
  return { wants: bounded(wants, 1), woken: bounded(woken, 0) };
}

export function workerOf(claim: KvRecord | undefined): string | undefined {
  const value = parsed(claim);
  const worker = isObject(value) ? value.worker : value;
  return typeof worker === 'string' ? worker.slice(0, 200) : undefined;
}

/** The elapsed time until which a result is kept. It comes first, so that a large result is not parsed. */
export function expiryOf({ text }: KvRecord): number {
  return Number(/^\{"until":(\d{1,15})[,}]/.exec(text)?.[1] ?? 0);
}
