/**
 * Measures how long commands take to get somewhere, such as to the state machine. It times one entry at a time, and
 * reports the shorter of the last two times, so that one pause or failover does not count.
 */
export class TripTimer {
  /** Null before the second trip has ended. */
  ms: number | null = null;
  /** The last trip alone. */
  lastMs: number | null = null;
  #startedAt = 0;
  #index = Number.POSITIVE_INFINITY;
  #endedAt = Number.NEGATIVE_INFINITY;

  /** Times the entry at `index`, unless its trip overlaps another that is timed. */
  start(index: number, startedAt: number): void {
    if (this.#index !== Number.POSITIVE_INFINITY || startedAt < this.#endedAt) return;
    this.#index = index;
    this.#startedAt = startedAt;
  }

  /** The entries up to `index` have arrived. */
  reached(index: number, now: number): void {
    if (index < this.#index) return;
    const ms = now - this.#startedAt;
    if (this.lastMs !== null) this.ms = Math.min(ms, this.lastMs);
    this.lastMs = ms;
    this.#endedAt = now;
    this.cancel();
  }

  cancel(): void {
    this.#index = Number.POSITIVE_INFINITY;
  }
}
