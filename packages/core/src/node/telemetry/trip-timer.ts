/**
 * Measures how long entries take to get somewhere, such as to the state machine. It times one entry at a time, and
 * reports the second longest of the last times, so that one pause or failover does not count.
 */
export class TripTimer {
  readonly #timesMs: number[] = [];
  #startedAt = 0;
  #index = Number.POSITIVE_INFINITY;
  #endedAt = Number.NEGATIVE_INFINITY;

  /** @param kept how many of the last times count */
  constructor(private readonly kept: number) {}

  /** Null before the second trip has ended. */
  get ms(): number | null {
    let longest = 0;
    let second = 0;
    for (const ms of this.#timesMs) {
      second = Math.max(second, Math.min(longest, ms));
      longest = Math.max(longest, ms);
    }
    return this.#timesMs.length < 2 ? null : second;
  }

  /** The time of the last trip, or that of the trip in progress if it is already longer. */
  latestMs(now: number): number {
    const runningMs = this.#index === Number.POSITIVE_INFINITY ? 0 : now - this.#startedAt;
    return Math.max(runningMs, this.#timesMs.at(-1) ?? 0);
  }

  /** Times the entry at `index`, unless its trip overlaps another that is timed. */
  start(index: number, startedAt: number): void {
    if (this.#index !== Number.POSITIVE_INFINITY || startedAt < this.#endedAt) return;
    this.#index = index;
    this.#startedAt = startedAt;
  }

  /** The entries up to `index` have arrived. */
  reached(index: number, now: number): void {
    if (index < this.#index) return;
    if (this.#timesMs.push(now - this.#startedAt) > this.kept) this.#timesMs.shift();
    this.#endedAt = now;
    this.cancel();
  }

  cancel(): void {
    this.#index = Number.POSITIVE_INFINITY;
  }
}
