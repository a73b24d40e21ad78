import { invalidArgument } from '@raft/base/helpers';
import { type CronFields, CronTicks, type KvScheduleRule } from '@raft/kv/internal';
import { parseExpression } from './expression.js';
import { expressionProblem, isAmbiguousZone } from './misleading.js';
import { Zone } from './zone.js';

const help = "give five fields from minute to weekday, such as '30 3 * * *', or six with the second first";
const valuesHelp =
  'use a minute of 0-59, an hour of 0-23, a day that the month has, a month of 1-12 and a weekday of 0-7';

/** A cron expression in a time zone. Its ticks are milliseconds since 1970. */
export class Schedule {
  readonly #fields: CronFields;
  readonly #ticks: CronTicks;
  readonly #zone: Zone;

  /**
   * `H` in an expression stands for a pseudo-random value derived from `seed`, so every instance must pass the same
   * seed.
   */
  constructor(
    readonly expression: string,
    readonly timeZone: string,
    seed: string,
    now: number,
  ) {
    try {
      this.#zone = Zone.named(timeZone);
    } catch (cause) {
      throw invalidArgument(`'${timeZone}' is not a time zone: use a name such as 'Europe/Berlin' or 'UTC'`, { cause });
    }
    // Check the number of fields here, because the parser would silently fill in missing ones.
    if (typeof expression !== 'string' || !/^\s*(@\w+|(\S+\s+){4,5}\S+)\s*$/.test(expression)) {
      throw invalidArgument(`'${expression}' is not a cron expression: ${help}`);
    }
    try {
      this.#fields = parseExpression(expression, seed);
      this.#ticks = new CronTicks(this.#fields, this.#zone);
      if (this.after(now) === Infinity) throw new Error('no date matches it');
    } catch (cause) {
      // Only a name such as `@daily` gets here without the right number of fields.
      const next = expression.includes('@') ? help : valuesHelp;
      throw invalidArgument(`'${expression}' is not a cron expression (${(cause as Error).message}): ${next}`, {
        cause,
      });
    }
  }

  /** Compares parsed schedules, so `@daily` equals `0 0 * * *`. */
  equals(other: Schedule): boolean {
    return this.#zone.id === other.#zone.id && JSON.stringify(this.#fields) === JSON.stringify(other.#fields);
  }

  /** The first tick after `time`; infinity if there is none. */
  after(time: number): number {
    return this.#ticks.after(time);
  }

  /** The form from which the state machine computes the ticks. */
  toRule(now: number): KvScheduleRule {
    const { expression, timeZone } = this;
    return { expression, timeZone, fields: this.#fields, zone: this.#zone.tableFrom(now) };
  }

  has(time: number): boolean {
    return this.after(time - 1) === time;
  }

  /**
   * The latest tick at or before `time`. The binary search starts from `tick`, a known tick that is not after `time`.
   */
  latest(tick: number, time: number): number {
    let found = tick;
    for (let bound = time; this.after(found) <= bound;) {
      const middle = Math.floor((found + bound) / 2);
      const next = this.after(middle);
      if (next <= bound) found = next;
      else bound = middle;
    }
    return found;
  }

  /** The first `limit` ticks after `time` and before `end`. */
  list(time: number, limit: number, end = Infinity): number[] {
    const ticks: number[] = [];
    for (let tick = this.after(time); tick < end && ticks.length < limit; tick = this.after(tick)) ticks.push(tick);
    return ticks;
  }
}

/** The schedule for a new call, which must not be misleading. A stored one keeps the meaning that it has always had. */
export function checkedSchedule(expression: string, timeZone: string, seed: string, now: number): Schedule {
  const schedule = new Schedule(expression, timeZone, seed, now);
  if (isAmbiguousZone(timeZone)) {
    throw invalidArgument(`'${timeZone}' can mean several time zones: use a name such as 'Europe/London' or 'UTC'`);
  }
  const problem = expressionProblem(expression, seed);
  if (problem === undefined) return schedule;
  throw invalidArgument(`the cron expression '${expression}' would run at other times than it says: ${problem}`);
}

/** A cron expression as the map stores it for a queue's schedule. */
export function scheduleRuleOf(id: string, expression: string, timeZone: string, now: number): KvScheduleRule {
  return checkedSchedule(expression, timeZone, id, now).toRule(now);
}
