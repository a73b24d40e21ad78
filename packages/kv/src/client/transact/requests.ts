import type { Clock } from '@raft/core';

/**
 * A healthy cluster responds within this time. It is the minimum timeout of a read, and of a commit that contention has
 * delayed, even if the transaction's deadline is nearer.
 */
export const responseMs = 1_000;

/**
 * The reads and commits of all transactions of one node. A call that waits in line has no request of its own, so it
 * detects an outage by the overdue requests of the other calls.
 */
export class Requests {
  readonly #clock: Clock;
  readonly #pending = new Set<{ readonly sentAt: number }>();
  #overdueAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records a request. Call the returned function when it has ended, with or without a response. */
  begin(): () => void {
    const request = { sentAt: this.#clock.now() };
    this.#pending.add(request);
    return () => {
      this.#pending.delete(request);
      if (this.#clock.now() - request.sentAt > responseMs) this.#overdueAt = this.#clock.now();
    };
  }

  wasOverdueSince(time: number): boolean {
    const [oldest] = this.#pending;
    return this.#overdueAt >= time || (oldest !== undefined && this.#clock.now() - oldest.sentAt > responseMs);
  }
}
