import { dayMs, type ZoneOffsets } from '@raft/kv/internal';

const maxCachedDays = 64;
const tableDays = 30 * 366;
const zones = new Map<string, Zone>();

/** A time zone, from the data of `Intl`. All schedules in a zone share one, because asking `Intl` is slow. */
export class Zone {
  /** The canonical name, which is the same for all spellings and aliases. */
  readonly id: string;
  readonly #format: Intl.DateTimeFormat;
  readonly #days = new Map<number, ZoneOffsets>();

  #table: { readonly day: number; readonly minutes: readonly number[] } | undefined;

  private constructor(timeZone: string) {
    this.#format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
    this.id = this.#format.resolvedOptions().timeZone;
  }

  /** Throws a `RangeError` for an unknown name. */
  static named(name: string): Zone {
    const zone = zones.get(name.toLowerCase()) ?? new Zone(name);
    zones.set(name.toLowerCase(), zone);
    return zone;
  }

  /**
   * Returns the zone's UTC offsets before and after any clock change around a calendar day. `day` is the timestamp of
   * that date at 00:00 UTC. The search covers three days, in which no zone changes its clocks twice.
   */
  around(day: number): ZoneOffsets {
    const offsets = this.#days.get(day) ?? this.#between(day - dayMs, day + 2 * dayMs);
    if (this.#days.size >= maxCachedDays) this.#days.clear();
    this.#days.set(day, offsets);
    return offsets;
  }

  /** The offsets of the next 30 years, in the form of `KvScheduleRule.zone`. */
  tableFrom(now: number): readonly number[] {
    const day = Math.floor(now / dayMs) - 4;
    if (this.#table?.day === day) return this.#table.minutes;
    const table = [this.#offsetAt(day * dayMs)];
    for (let week = day, previous = 0; week < day + tableDays; week += 7) {
      if (this.#offsetAt((week + 7) * dayMs) === table.at(-1)) continue;
      const { after, changeAt } = this.#between(week * dayMs, (week + 7) * dayMs);
      table.push(changeAt - previous, after);
      previous = changeAt;
    }
    this.#table = { day, minutes: table.map((ms) => Math.round(ms / 60_000) || 0) };
    return this.#table.minutes;
  }

  #between(start: number, end: number): ZoneOffsets {
    const before = this.#offsetAt(start);
    const after = this.#offsetAt(end);
    let changeAt = end;
    for (let earlier = start; before !== after && changeAt - earlier > 1_000;) {
      const middle = Math.floor((earlier + changeAt) / 2_000) * 1_000;
      if (this.#offsetAt(middle) === before) earlier = middle;
      else changeAt = middle;
    }
    return { before, after, changeAt };
  }

  #offsetAt(time: number): number {
    const [, sign, hours = 0, minutes = 0, seconds = 0] =
      /GMT([+−-])(\d+):(\d+)(?::(\d+))?/.exec(this.#format.format(time)) ?? [];
    return (sign === '+' ? 1_000 : -1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
  }
}
