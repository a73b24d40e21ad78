import type { MaybePromise } from './maybe-promise.js';
import { emptyPoolTask, PoolWatch, stallMs, type WatchedDisk } from './pool-watch.js';

/**
 * An operation up to this long counts as quick. For a longer operation, the overhead of using another thread hardly matters.
 */
const quickMs = 1;

/**
 * The weight of each operation in the moving average. Ten very slow operations in a row make the disk count as slow,
 * and the short bursts of a busy fast disk do not.
 */
const weight = 1 / 32;
const maxCountedLimits = 4;

/** After a stall, the disk counts as slow for this multiple of the stall's length: for 10 s after a stall of 200 ms. */
const distrustFactor = 50;
const maxDistrustMs = 60_000;

/** The share of the time for which a slow disk may block the event loop, to test whether it is fast again. */
const trialShare = 0.005;

/** Tracks whether one kind of disk operation has recently been quick enough to run synchronously on the event loop. */
export class DiskSpeed {
  /** The longest time that counts as quick. */
  static readonly quickMs: number = quickMs;
  readonly #limitMs: number;
  readonly #now: () => number;
  readonly #pool: PoolWatch;
  #averageMs = 0;
  #distrustedUntil = 0;
  /**
   * When to try the operation synchronously again. Timings in the background include event-loop delay, so on a busy
   * node only a synchronous trial can show that the disk is fast again.
   */
  #trialAt = Number.POSITIVE_INFINITY;
  /** The length of the last stall that was certainly the disk's. */
  #lastStallMs = stallMs;
  #hasJustStalled = false;

  /** @param limitMs the average time from which the operation counts as slow */
  constructor(
    limitMs: number = quickMs,
    probePool: () => Promise<void> = emptyPoolTask,
    now: () => number = () => performance.now(),
  ) {
    this.#limitMs = limitMs;
    this.#now = now;
    const disk: WatchedDisk = {
      isDistrusted: () => this.#isDistrusted,
      lastStallMs: () => this.#lastStallMs,
      distrustUntil: (time) => this.#distrustUntil(time),
    };
    this.#pool = new PoolWatch(disk, probePool, now);
  }

  get #isDistrusted(): boolean {
    const until = Math.max(this.#distrustedUntil, this.#pool.suspectedUntil);
    return until > 0 && this.#now() < until;
  }

  get isQuick(): boolean {
    if (this.#isDistrusted) return false;
    return this.#averageMs < this.#limitMs || this.#now() >= this.#trialAt;
  }

  record(durationMs: number): void {
    this.#hasJustStalled = durationMs >= stallMs;
    if (this.#hasJustStalled) {
      this.#lastStallMs = durationMs;
      this.#distrustUntil(this.#endOfDistrust(durationMs));
    }
    this.#averageMs += weight * (Math.min(durationMs, maxCountedLimits * this.#limitMs) - this.#averageMs);
  }

  /** Runs `blocking` while the operation is quick, and `background` otherwise. */
  run(blocking: () => MaybePromise<void>, background: () => Promise<void>): MaybePromise<void> {
    if (!this.isQuick) return this.#inBackground(background);
    const started = this.#now();
    const result = blocking();
    const durationMs = this.#now() - started;
    if (durationMs < this.#limitMs && this.#averageMs >= this.#limitMs) this.#averageMs = 0;
    this.record(durationMs);
    this.#trialAt = started + durationMs / trialShare;
    return result;
  }

  /** Ends the probes of the thread pool, which would keep the process alive. */
  close(): void {
    this.#pool.close();
  }

  #endOfDistrust(stalledMs: number): number {
    return this.#now() + Math.min(distrustFactor * stalledMs, maxDistrustMs);
  }

  #distrustUntil(time: number): void {
    this.#distrustedUntil = Math.max(this.#distrustedUntil, time);
  }

  /** Measuring the wait in the thread pool costs a task, so it is done only if the last operation has stalled. */
  async #inBackground(background: () => Promise<void>): Promise<void> {
    const queuedAt = this.#now();
    const reachedAt = this.#hasJustStalled ? this.#pool.reachedAt() : undefined;
    await background();
    const durationMs = this.#now() - queuedAt;
    if (durationMs < stallMs) return this.record(durationMs);
    if (reachedAt !== undefined) this.#recordAfterWait(Math.max(0, queuedAt + durationMs - (await reachedAt)));
    this.#hasJustStalled = true;
    this.#pool.suspect(queuedAt, this.#endOfDistrust(durationMs));
  }

  /** An operation that has waited in the pool may have met only the end of a stall, so it cannot show that stalls are shorter. */
  #recordAfterWait(durationMs: number): void {
    const knownMs = this.#lastStallMs;
    this.record(durationMs);
    this.#lastStallMs = Math.max(knownMs, this.#lastStallMs);
  }
}
