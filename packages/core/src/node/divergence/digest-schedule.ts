import type { Clock } from '@raft/base';

/** A period is at least this many times as long as a digest takes. */
const periodPerDigest = 20;
/** One digest that was held up, as by a paused process, must not suspend the comparisons for long. */
const maxGrowth = 16;

/**
 * Decides which state hashes a member makes. A digest may read the whole state, so there is only one for each period of
 * cluster time, at the first regular index in it. Each member fits its period to the time that its digest takes. Periods
 * are powers of two, so a member also makes the hashes of every member whose period is longer.
 */
export class DigestSchedule {
  #periodMs = 1;
  /** The cluster time of the previous regular index. */
  #previousTime = Number.NEGATIVE_INFINITY;
  /** The cluster time of the last entry before the latest digest of an idle state. */
  #idleTime = Number.NEGATIVE_INFINITY;
  #dueAt = Number.NEGATIVE_INFINITY;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  get periodMs(): number {
    return this.#periodMs;
  }

  /** Call it at each regular index, with the cluster time of its entry. Returns whether a hash is due. */
  advance(clusterTime: number): boolean {
    const now = this.#clock.now();
    // A member that catches up passes many periods in a moment.
    const isDue = !this.#isSamePeriod(this.#previousTime, clusterTime) && now - this.#dueAt >= this.#periodMs / 2;
    this.#previousTime = clusterTime;
    if (this.#periodMs > 1 && !isDue) return false;
    this.#dueAt = now;
    return true;
  }

  /**
   * How long a state must stay unchanged before it is hashed, if its last entry has this cluster time. Only the first
   * pause in a period is hashed at once, so that sparse writes do not cost a digest each.
   */
  idleDelayMs(clusterTime: number): number {
    return this.#isSamePeriod(this.#idleTime, clusterTime) ? this.#periodMs : 0;
  }

  hashedIdleState(clusterTime: number): void {
    this.#idleTime = clusterTime;
  }

  /** Runs `digest`, and fits the period to the time that it takes. */
  measure<T>(digest: () => T): T {
    const startedAt = this.#clock.now();
    const result = digest();
    // The digest of an unchanged state may be cached, so a quick one only halves the period.
    const neededMs = Math.max(1, this.#periodMs / 2, periodPerDigest * (this.#clock.now() - startedAt));
    this.#periodMs = Math.min(2 ** Math.ceil(Math.log2(neededMs)), maxGrowth * this.#periodMs);
    return result;
  }

  #isSamePeriod(a: number, b: number): boolean {
    return Math.floor(a / this.#periodMs) === Math.floor(b / this.#periodMs);
  }
}
