import { randomFill } from 'node:crypto';
import type { MaybePromise } from './maybe-promise.js';

/**
 * An operation up to this long counts as quick. For a longer one, the overhead of using another thread hardly matters.
 */
const quickMs = 1;

/**
 * The weight of each operation in the moving average. Ten very slow operations in a row make the disk count as slow,
 * and the short bursts of a busy fast disk do not.
 */
const weight = 1 / 32;
const maxCountedLimits = 4;

/** A disk that has stalled for this long is likely to stall again. It counts as slow for a multiple of the stall's length. */
const stallMs = 100;
const distrustFactor = 50;
const maxDistrustMs = 60_000;

/** A stalled disk fills Node's thread pool too, with the application's file operations. That backlog ends within this time. */
const backlogMs = 5_000;
/** The longest default election timeout. From this wait on, the pool itself costs a leader its leadership. */
const harmfulWaitMs = 2_000;

/** The share of the time for which a slow disk may block the event loop, to test whether it is fast again. */
const trialShare = 0.005;

function endOfDistrust(stalledMs: number): number {
  return performance.now() + Math.min(distrustFactor * stalledMs, maxDistrustMs);
}

/** A task for Node's thread pool that takes no time and needs no disk. */
function emptyPoolTask(): Promise<void> {
  return new Promise((resolve) => randomFill(new Uint8Array(1), () => resolve()));
}

/**
 * Tracks whether one kind of disk operation has recently been quick enough to run synchronously on the event loop.
 *
 * @internal
 */
export class Pace {
  /** The longest time that counts as quick. */
  static readonly quickMs: number = quickMs;
  readonly #limitMs: number;
  readonly #probePool: () => Promise<void>;
  #averageMs = 0;
  #distrustedUntil = 0;
  /**
   * When to try the operation synchronously again. Timings in the background include event-loop delay, so on a busy
   * node only a synchronous trial can show that the disk is fast again.
   */
  #trialAt = Number.POSITIVE_INFINITY;
  /** The distrust after a stall that may have been a wait in the pool. It ends early if the pool proves to be busy. */
  #suspectedUntil = 0;
  /** When the pool last proved to be busy. */
  #poolBusyAt = Number.NEGATIVE_INFINITY;
  /** The length of the last stall that was certainly the disk's. */
  #lastStallMs = stallMs;
  #isWatchingPool = false;
  #hasJustStalled = false;
  #isClosed = false;

  /** @param limitMs the average time from which the operation counts as slow */
  constructor(limitMs: number = quickMs, probePool: () => Promise<void> = emptyPoolTask) {
    this.#probePool = probePool;
    this.#limitMs = limitMs;
  }

  get #isDistrusted(): boolean {
    const until = Math.max(this.#distrustedUntil, this.#suspectedUntil);
    return until > 0 && performance.now() < until;
  }

  get isQuick(): boolean {
    if (this.#isDistrusted) return false;
    return this.#averageMs < this.#limitMs || performance.now() >= this.#trialAt;
  }

  record(durationMs: number): void {
    this.#hasJustStalled = durationMs >= stallMs;
    if (this.#hasJustStalled) {
      this.#lastStallMs = durationMs;
      this.#distrustedUntil = Math.max(this.#distrustedUntil, endOfDistrust(durationMs));
    }
    this.#averageMs += weight * (Math.min(durationMs, maxCountedLimits * this.#limitMs) - this.#averageMs);
  }

  /** Runs `blocking` while the operation is quick, and `background` otherwise. */
  run(blocking: () => MaybePromise<void>, background: () => Promise<void>): MaybePromise<void> {
    if (!this.isQuick) return this.#inBackground(background);
    const started = performance.now();
    const result = blocking();
    const durationMs = performance.now() - started;
    if (durationMs < this.#limitMs && this.#averageMs >= this.#limitMs) this.#averageMs = 0;
    this.record(durationMs);
    this.#trialAt = started + durationMs / trialShare;
    return result;
  }

  /** Ends the probes of the thread pool, which would keep the process alive. */
  close(): void {
    this.#isClosed = true;
  }

  /**
   * A wait behind the application's tasks in the thread pool must not count as a stall, which would keep the operation
   * in that pool. Measuring the wait costs a task, so it is done only if the last operation has stalled.
   */
  async #inBackground(background: () => Promise<void>): Promise<void> {
    const queuedAt = performance.now();
    const reachedAt = this.#hasJustStalled ? this.#probePool().then(() => performance.now()) : undefined;
    await background();
    const durationMs = performance.now() - queuedAt;
    if (durationMs < stallMs) return this.record(durationMs);
    if (reachedAt !== undefined) this.#recordAfterWait(Math.max(0, queuedAt + durationMs - (await reachedAt)));
    this.#hasJustStalled = true;
    if (queuedAt < this.#poolBusyAt) return;
    this.#suspectedUntil = Math.max(this.#suspectedUntil, endOfDistrust(durationMs));
    if (!this.#isWatchingPool) void this.#watchPool();
  }

  /** An operation that has waited in the pool may have met only the end of a stall, so it cannot show that stalls are shorter. */
  #recordAfterWait(durationMs: number): void {
    const knownMs = this.#lastStallMs;
    this.record(durationMs);
    this.#lastStallMs = Math.max(knownMs, this.#lastStallMs);
  }

  /**
   * The pool proves to be busy if every task has to wait, for longer than a stall's backlog would last. Only a wait that is
   * harmful, and longer than the disk's last stall, is worth the risk that the next one blocks the event loop.
   */
  async #watchPool(): Promise<void> {
    this.#isWatchingPool = true;
    const backlogEndsAt = performance.now() + backlogMs;
    for (let isFirst = true; this.#isDistrusted && !this.#isClosed; isFirst = false) {
      const queuedAt = performance.now();
      await this.#probePool();
      const waitedMs = performance.now() - queuedAt;
      // With a free pool, the stall was the disk's.
      if (isFirst && waitedMs < stallMs) this.#distrustedUntil = Math.max(this.#distrustedUntil, this.#suspectedUntil);
      if (waitedMs < Math.max(harmfulWaitMs, this.#lastStallMs)) break;
      if (queuedAt < backlogEndsAt) continue;
      this.#poolBusyAt = performance.now();
      this.#suspectedUntil = 0;
    }
    this.#isWatchingPool = false;
  }
}
