import { qualifiedName } from '@raft/kv/internal';
import type { Entry } from '../data/map.js';
import { byRecipe } from '../data/recipes.js';

/** A tick is claimed within moments, and the browser's clock may differ a little. */
export const leastOverdueMs = 15_000;

/** The values of a schedule's keys, which `cron` of `@raft/coordination` writes. Anyone may write there, so no shape is assumed. */
export interface Schedule {
  readonly name: string;
  readonly prefix: string;
  readonly parts: Record<string, unknown>;
}

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => Object(value);

export function schedulesOf(entries: readonly Entry[]): Schedule[] {
  return byRecipe('cron', entries).map(([prefix, own]) => ({
    name: qualifiedName(prefix),
    prefix,
    parts: Object.fromEntries(own.map(({ key, value }) => [key.slice(prefix.length), value])),
  }));
}

export const isPaused = ({ parts }: Schedule): boolean => fieldsOf(parts.control).paused === true;

/** The known ticks that no instance has claimed. */
export function ticksOf({ parts }: Schedule): number[] {
  const { due, following, claimed } = fieldsOf(parts.state);
  // In old data, ticks may be claimed that `state` does not show.
  return [due, following]
    .flat()
    .filter(
      (tick): tick is number => typeof tick === 'number' && (claimed === parts.tick || tick > Number(parts.tick)),
    );
}

/** The error of the latest run that has ended, if that is known to have failed. */
export function lastErrorOf({ parts }: Schedule): string | undefined {
  const { state } = fieldsOf(parts.last);
  const { error } = fieldsOf(parts.failure);
  // A run in progress has replaced the record of the one before, but the counts show whether all have failed.
  const hasFailed = state === 'running' ? parts.failures === Number(parts.runs) - 1 : state === 'failed';
  return hasFailed && typeof error === 'string' ? error : undefined;
}

/** For how long a run has been due without starting; 0 unless the schedule is overdue. */
export function overdueMsOf(schedule: Schedule): number {
  if (isPaused(schedule) || 'running' in schedule.parts) return 0;
  const lateMs = Date.now() - (ticksOf(schedule)[0] ?? Infinity);
  return lateMs >= leastOverdueMs ? lateMs : 0;
}
