/**
 * The keys of a schedule. Old data have only `tick`, `running` and `last`.
 *
 * - `tick`: the time up to which ticks are claimed. Instances only ever raise it, which is why no tick runs twice.
 * - `running`: exists during a run, with its lease. `last` describes the latest run, and `failure` the latest that
 *   failed.
 * - `state`: see `State`.
 * - `since`: when the expression of `state` came into use. Its earlier ticks were not missed.
 * - `control`: `{ paused: true }`, or `{ paused: false, at }` with the time at which it was resumed.
 * - `request`: the time of a `runNow` that waits.
 * - `doubt`: exists while an instance asks whether any clock agrees with `tick`. See `gaps.ts`.
 * - `runs`, `failures`: counters.
 */
import type { ReadOptions } from '@raft/base';
import type { KvCondition, KvEntry, KvOperation } from '@raft/kv';
import { Schedule } from '../calendar/schedule.js';
import type { Kv } from '../keys.js';
import type { Gap } from './gaps.js';
import type { CronRun } from './types.js';

type Part =
  'tick' | 'running' | 'last' | 'failure' | 'state' | 'since' | 'control' | 'request' | 'doubt' | 'runs' | 'failures';

export type Step = KvOperation<NonNullable<unknown> | null>;

/** The value of the key `state`. The metrics of `@raft/kv` and the console depend on this format too. */
export interface State {
  readonly expression: string;
  readonly timeZone: string;
  /** The first tick of the stored expression that has been neither claimed nor counted as missed. */
  readonly due: number;
  /** The ticks after `due`, for readers that cannot parse an expression. */
  readonly following?: readonly number[];
  readonly missedTicks: number;
  /**
   * The value of the key `tick` when this state was written. If `tick` now has another value, an operator has changed it, or
   * the data are old.
   */
  readonly claimed: number;
  /** The highest token so far. */
  readonly token: number;
  readonly gaps: readonly Gap[];
}

/** A snapshot of one schedule's keys. Anyone may write to them, so a value of the wrong shape counts as absent. */
export class Stored {
  readonly entries: Readonly<Partial<Record<Part, KvEntry<unknown>>>>;

  constructor(
    readonly prefix: string,
    entries: readonly KvEntry<unknown>[],
  ) {
    this.entries = Object.fromEntries(entries.map((entry) => [entry.key.slice(prefix.length), entry]));
  }

  static async read(kv: Kv, prefix: string, options: ReadOptions | undefined): Promise<Stored> {
    return new Stored(prefix, (await kv.range({ prefix }, options)).entries);
  }

  /** Reads a key that holds a timestamp or a counter. Undefined if the key is absent or its value is invalid. */
  number(part: Part): number | undefined {
    const value = this.entries[part]?.value;
    return isTime(value) ? value : undefined;
  }

  get state(): State | undefined {
    const state: State = Object(this.entries.state?.value);
    const { expression, timeZone, due, missedTicks, claimed, token, gaps } = state;
    const isGap = (gap: Gap | null): boolean => isTime(gap?.before) && isTime(gap.after ?? 0);
    const isValid = typeof expression === 'string' && typeof timeZone === 'string' && Array.isArray(gaps);
    if (!isValid || ![due, missedTicks, claimed, token].every(isTime) || !gaps.every(isGap)) return undefined;
    const tick = this.number('tick') ?? claimed;
    if (tick === claimed) return state;
    // An operator who lowers `tick` wants the ticks after it to run, as if for the first time.
    if (tick < claimed) return { ...state, claimed: tick, token: tick, gaps: [] };
    return { ...state, claimed: tick, token: Math.max(token, tick), gaps: gaps.map(({ isOpen: _, ...gap }) => gap) };
  }

  /** The parsed expression of `state`; undefined if it is absent or this release cannot parse it. */
  schedule(name: string, now: number): Schedule | undefined {
    const { state } = this;
    try {
      return state && new Schedule(state.expression, state.timeZone, name, now);
    } catch {
      return undefined;
    }
  }

  get isPaused(): boolean {
    return Object(this.entries.control?.value).paused === true;
  }

  /** When the schedule was last resumed. */
  get resumedAt(): number | undefined {
    const { at } = Object(this.entries.control?.value);
    return isTime(at) ? at : undefined;
  }

  run(part: 'last' | 'failure'): CronRun | null {
    const run = this.entries[part]?.value as CronRun | null | undefined;
    if (typeof run?.state !== 'string') return null;
    return run.state === 'running' && this.entries.running === undefined ? { ...run, state: 'interrupted' } : run;
  }

  /**
   * Conditions that hold if the planner's input keys, and the keys in `more`, have not changed since they were read.
   */
  unchanged(...more: readonly Part[]): KvCondition<never>[] {
    return (['tick', 'state', 'since', 'control', ...more] as const).map((part) => ({
      key: this.prefix + part,
      version: this.entries[part]?.version ?? 0,
    }));
  }

  set(part: Part, value: NonNullable<unknown>): Extract<Step, { type: 'set' }> {
    return { type: 'set', key: this.prefix + part, value };
  }

  delete(part: Part): Step {
    return { type: 'delete', key: this.prefix + part };
  }

  /**
   * Returns a step that raises a counter. It uses `set`, because `increment` would fail the transaction if the stored
   * value were not an integer. So the transaction's conditions must exclude concurrent runs.
   */
  count(part: 'runs' | 'failures', by = 1): Step {
    return this.set(part, (this.number(part) ?? 0) + by);
  }
}

/** Whether the value is a number within the range of a `Date`, with a margin for searching for the next tick. */
function isTime(value: unknown): value is number {
  return typeof value === 'number' && Math.abs(value) < 8e15;
}

export function iso(time: number): string {
  return new Date(time).toISOString();
}
