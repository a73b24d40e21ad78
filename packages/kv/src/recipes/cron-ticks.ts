import type { CronFields, ZoneOffsets } from './cron-types.js';

export const dayMs = 86_400_000;
const hourMs = 3_600_000;
/**
 * How far ahead to search for the next tick. The rarest day that an expression can select, such as a fifth Monday in
 * February, can take 40 years to recur.
 */
export const searchMs = 41 * 366 * dayMs;

export interface TimeZone {
  /**
   * Returns the zone's UTC offsets before and after any clock change around a calendar day. `day` identifies that day
   * by the timestamp of its date at 00:00 UTC: for 1 March 2026 it is `Date.UTC(2026, 2, 1)` in every zone.
   */
  around(day: number): ZoneOffsets;
}

/**
 * Computes the times at which a cron expression fires (its ticks), in milliseconds since 1970. In this class, a *local*
 * time is a timestamp plus the zone's UTC offset, so its UTC fields are what the zone's clocks show.
 *
 * When daylight saving time begins or ends, an expression that selects every hour fires whenever the clocks show a
 * matching time. Other expressions neither repeat nor lose a tick. For example, a tick at 02:30 fires only the first
 * time if 02:30 occurs twice, and fires at 03:30 if the clocks jump from 02:00 to 03:00.
 *
 * The state machine uses this class, so its results must be equal in every release that has application version 4.
 */
export class CronTicks {
  readonly #fields: CronFields;
  readonly #zone: TimeZone;

  constructor(fields: CronFields, zone: TimeZone) {
    this.#fields = fields;
    this.#zone = zone;
  }

  /** The first tick after `time`; infinity if there is none. */
  after(time: number): number {
    let first = Infinity;
    // Start two days early: local midnight is up to a day from UTC's, and a clock change can move a tick into the next
    // day.
    for (
      let day = (Math.floor(time / dayMs) - 2) * dayMs;
      day - dayMs < Math.min(first, time + searchMs);
      day += dayMs
    ) {
      if (this.#selects(day)) first = Math.min(first, this.#firstOn(day, Math.floor(time) + 1));
    }
    return first;
  }

  /**
   * Whether the expression fires on this day. As in a crontab, if both the day of the month and the weekday are given,
   * matching either is enough.
   */
  #selects(day: number): boolean {
    const { months, days, weekdays, week } = this.#fields;
    const date = new Date(day);
    const month = date.getUTCMonth();
    const number = date.getUTCDate();
    const weekday = date.getUTCDay();
    if (!months.includes(month + 1)) return false;
    if (days === null && weekdays === null) return true;
    const monthEndsWithin = (count: number): boolean => new Date(day + count * dayMs).getUTCMonth() !== month;
    if (days?.includes(number) || (days?.includes('L') && monthEndsWithin(1))) return true;
    if (weekdays?.includes(weekday)) return week === 0 || Math.ceil(number / 7) === week;
    return weekdays?.includes(`${weekday}L`) === true && monthEndsWithin(7);
  }

  /** The first tick of a local day that is not before the instant `from`. */
  #firstOn(day: number, from: number): number {
    const { before, after, changeAt } = this.#zone.around(day);
    /** The first tick among the local times from `start` to `end`, all of which have this UTC offset. */
    const firstOf = (start: number, end: number, offset: number): number => {
      const local = day + this.#timeOfDayFrom(Math.max(start, from + offset, day) - day);
      return local < end ? local - offset : Infinity;
    };
    if (before === after) return firstOf(day, Infinity, before);
    const left = changeAt + before;
    const entered = changeAt + after;
    if (this.#fields.hours.length === 24) {
      return Math.min(firstOf(day, left, before), firstOf(entered, Infinity, after));
    }
    let first = Math.min(firstOf(day, left, before), firstOf(Math.max(left, entered), Infinity, after));
    for (let skipped = left; skipped < entered; skipped += hourMs) {
      first = Math.min(first, firstOf(skipped, Math.min(skipped + hourMs, entered), skipped - changeAt));
    }
    return first;
  }

  /**
   * The first selected time of day that is not before `least`, in milliseconds from midnight; infinity if there is
   * none.
   */
  #timeOfDayFrom(least: number): number {
    const { hours, minutes, seconds } = this.#fields;
    for (const hour of hours) {
      if ((hour + 1) * hourMs <= least) continue;
      for (const minute of minutes) {
        const start = hour * hourMs + minute * 60_000;
        const second = start + 60_000 > least ? seconds.find((one) => start + one * 1_000 >= least) : undefined;
        if (second !== undefined) return start + second * 1_000;
      }
    }
    return Infinity;
  }
}
