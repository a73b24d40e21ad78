import type { Clock } from '@raft/base';

/** A deploy or a full map can make thousands of calls fail at once. */
const lines = { max: 10, periodMs: 10_000 };

/** Limits the rate of one kind of line in the node's log. */
export class LineLimit {
  #period = { endsAt: Number.NEGATIVE_INFINITY, count: 0 };

  constructor(private readonly clock: Pick<Clock, 'now'>) {}

  /** Calls `write` unless the period's lines are used up. `isLast` is true for the line that uses them up. */
  run(write: (isLast: boolean) => void): void {
    const now = this.clock.now();
    if (now >= this.#period.endsAt) this.#period = { endsAt: now + lines.periodMs, count: 0 };
    if (++this.#period.count <= lines.max) write(this.#period.count === lines.max);
  }
}
