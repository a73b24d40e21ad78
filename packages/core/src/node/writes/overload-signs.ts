import type { TimedCall } from './proposal-queue.js';

/** A call may be held back only if the state machine had been behind for this share of its timeout when it was made. */
const behindShare = 0.1;
/** Such a call enters the log if the work there takes at most this share of its remaining time. */
const timelyShare = 0.9;

/**
 * Decides which calls the window may hold back on a node without `limitApplyBacklog`. A queued command is more exposed to a stop
 * or a failover than a logged one, and nobody knows what a burst will cost. So an estimate alone holds back nothing.
 */
export class OverloadSigns {
  /** Since when committed entries have been waiting for the state machine without a break. */
  #behindSince = Number.POSITIVE_INFINITY;
  #committedIndex = 0;
  /** The longest timeout of a call that was rejected since the queue was last empty. Calls with a longer one may still fit. */
  #rejectedTimeoutMs = 0;

  /** Whether no call may be held back. */
  get areAbsent(): boolean {
    return this.#rejectedTimeoutMs === 0 && this.#behindSince === Number.POSITIVE_INFINITY;
  }

  /** How much work the log may have before this call; 0 if only the window counts. */
  allowedMs({ timeoutMs, deadline }: TimedCall, now: number): number {
    if (timeoutMs <= this.#rejectedTimeoutMs) return 0;
    const wasBehindMs = deadline - timeoutMs - this.#behindSince;
    return wasBehindMs < behindShare * timeoutMs ? Number.POSITIVE_INFINITY : timelyShare * (deadline - now);
  }

  committed(index: number, now: number): void {
    this.#committedIndex = index;
    this.#behindSince = Math.min(this.#behindSince, now);
  }

  applied(index: number): void {
    if (index >= this.#committedIndex) this.#behindSince = Number.POSITIVE_INFINITY;
  }

  /** A queued call with this timeout could not finish in time. */
  rejected(timeoutMs: number): void {
    this.#rejectedTimeoutMs = Math.max(this.#rejectedTimeoutMs, timeoutMs);
  }

  queueEmptied(): void {
    this.#rejectedTimeoutMs = 0;
  }
}
