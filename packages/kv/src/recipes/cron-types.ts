/** The values that each field of a cron expression matches, in ascending order and without a time zone. */
export interface CronFields {
  readonly seconds: readonly number[];
  readonly minutes: readonly number[];
  readonly hours: readonly number[];
  readonly months: readonly number[];
  /** The days of the month. Null stands for `*`, and `L` for the last day. */
  readonly days: readonly (number | string)[] | null;
  /** Null stands for `*`, 0 for Sunday, and `5L` for the last Friday. */
  readonly weekdays: readonly (number | string)[] | null;
  /** Which occurrence of the weekday in its month is selected: 2 for `5#2`, the second Friday. 0 selects all. */
  readonly week: number;
}

/** A zone's offsets from UTC around one day, in milliseconds. They are equal unless the clocks change. */
export interface ZoneOffsets {
  readonly before: number;
  readonly after: number;
  /** The first instant that has the offset `after`. */
  readonly changeAt: number;
}
