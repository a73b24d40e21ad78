import { CronExpressionParser } from 'cron-parser';
import { invalid } from '../options.js';

/** The ticks of a cron expression, in milliseconds since 1970. */
export class Schedule {
  /** `seed` fixes the value of `H`, which must be the same on every instance. */
  constructor(
    private readonly expression: string,
    private readonly timeZone: string,
    private readonly seed: string,
    now: number,
  ) {
    try {
      Intl.DateTimeFormat('en', { timeZone });
    } catch (cause) {
      throw invalid(`'${timeZone}' is not a time zone: use a name such as 'Europe/Berlin' or 'UTC'`, cause);
    }
    const help = "give five fields from minute to weekday, such as '30 3 * * *', or six with the second first";
    // The parser would fill in missing fields.
    if (typeof expression !== 'string' || !/^\s*(@\w+|(\S+\s+){4,5}\S+)\s*$/.test(expression)) {
      throw invalid(`'${expression}' is not a cron expression: ${help}`);
    }
    try {
      this.after(now);
    } catch (cause) {
      throw invalid(`'${expression}' is not a cron expression (${(cause as Error).message}): ${help}`, cause);
    }
  }

  /** The first tick after `time`. */
  after(time: number): number {
    const options = { currentDate: new Date(time), tz: this.timeZone, hashSeed: this.seed };
    return CronExpressionParser.parse(this.expression.trim(), options).next().getTime();
  }

  /** The last tick from `tick` up to `time`. It bisects with `after`, which alone defines the ticks when clocks change. */
  latest(tick: number, time: number): number {
    let found = tick;
    for (let bound = time; this.after(found) <= bound; ) {
      const middle = Math.floor((found + bound) / 2);
      const next = this.after(middle);
      if (next <= bound) found = next;
      else bound = middle;
    }
    return found;
  }
}
