import { IndexTimes } from '../telemetry/index-times.js';
import type { TimedCall } from './proposal-queue.js';

/** Estimates count for a call only if the state machine lagged by this share of its timeout when it was made. */
const lagShare = 0.1;
/** Such a call is late if the work in the log takes this share of its remaining time. */
const lateShare = 0.95;

/**
 * Decides which calls the window applies to on a node without `limitApplyBacklog`: none, until one is late. A queued command is
 * more exposed to a stop or a failover than a logged one, and nobody knows what a burst will cost.
 */
export class OverloadSigns {
  /** When the entries that wait for the state machine were committed; null if there is none. */
  #commitTimes: IndexTimes | null = null;
  /** When the oldest of them was. */
  #lagsSince = Number.POSITIVE_INFINITY;
  #committedIndex = 0;
  /** The longest timeout of a late call since the queue was last empty. Calls with a longer one may still fit. */
  #lateTimeoutMs = 0;

  /** Whether no call may be held back. */
  get areAbsent(): boolean {
    return this.#lateTimeoutMs === 0 && this.#commitTimes === null;
  }

  /** Whether the state machine lags noticeably, for a call that is made at this time. */
  lagsFor(timeoutMs: number, openedAt: number): boolean {
    return openedAt - this.#lagsSince >= lagShare * timeoutMs;
  }

  /** Notes whether the call is late behind `loggedMs` of work, and returns whether the window applies to it. */
  check({ timeoutMs, deadline, hasMetLag, isLeaderBound }: TimedCall, loggedMs: number, now: number): boolean {
    // Held back, it could fail long before its timeout.
    if (isLeaderBound) return false;
    if (hasMetLag && loggedMs >= lateShare * (deadline - now)) this.late(timeoutMs);
    return timeoutMs <= this.#lateTimeoutMs;
  }

  /** A queued call with this timeout is not expected to finish in time. */
  late(timeoutMs: number): void {
    this.#lateTimeoutMs = Math.max(this.#lateTimeoutMs, timeoutMs);
  }

  queueEmptied(): void {
    this.#lateTimeoutMs = 0;
  }

  committed(index: number, now: number): void {
    this.#committedIndex = index;
    this.#commitTimes ??= new IndexTimes();
    this.#commitTimes.poll(index, now);
    this.#lagsSince = Math.min(this.#lagsSince, now);
  }

  applied(index: number, now: number): void {
    if (index >= this.#committedIndex) this.#commitTimes = null;
    this.#lagsSince = this.#commitTimes === null ? Number.POSITIVE_INFINITY : now - this.#commitTimes.since(index, now);
  }
}
