export const dayMs = 86_400_000;

/** A zone's offsets from UTC around one day, in milliseconds. They are equal unless the clocks change. */
export interface Offsets {
  readonly before: number;
  readonly after: number;
  /** The first instant that has the offset `after`. */
  readonly changeAt: number;
}

const maxCachedDays = 64;
const zones = new Map<string, Zone>();

/** A time zone, from the data of `Intl`. All schedules in a zone share one, because asking `Intl` is slow. */
export class Zone {
  /** The same for all spellings and aliases. */
  readonly id: string;
  readonly #format: Intl.DateTimeFormat;
  readonly #days = new Map<number, Offsets>();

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

  /** `day` is a local midnight, written as if it were UTC. No zone changes its clocks twice within three days. */
  around(day: number): Offsets {
    const offsets = this.#days.get(day) ?? this.#between(day - dayMs, day + 2 * dayMs);
    if (this.#days.size >= maxCachedDays) this.#days.clear();
    this.#days.set(day, offsets);
    return offsets;
  }

  #between(start: number, end: number): Offsets {
    const [before, after] = [this.#offsetAt(start), this.#offsetAt(end)];
    let changeAt = end;
    for (let earlier = start; before !== after && changeAt - earlier > 1_000; ) {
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
