import type { Clock } from '@raft/base';

/** A read whose query did not end in its first time slice. */
interface LongQuery {
  readonly settled: boolean;
}

/**
 * Runs one slice of a long query per event-loop iteration, while entries are applied in between. Only one runs at a time, so only one
 * holds a partial answer and an old state in memory. The others start again when it has ended.
 */
export class LongQueries {
  private isRunning = false;
  private readonly waiting = new Map<LongQuery, () => void>();

  constructor(private readonly clock: Clock) {}

  /**
   * Runs a long query, or queues it behind the running one. `step` runs the next time slice and returns true when the
   * query is done. A queued query is later started from scratch with `restart`.
   */
  add(query: LongQuery, restart: () => void, step: () => boolean): void {
    if (this.isRunning) {
      this.waiting.set(query, restart);
      return;
    }
    this.isRunning = true;
    const next = (): void => {
      if (query.settled || step()) this.ended();
      else this.clock.defer(next);
    };
    this.clock.defer(next);
  }

  private ended(): void {
    this.isRunning = false;
    this.restartNext();
  }

  private restartNext(): void {
    for (const [query, restart] of this.waiting) {
      if (this.isRunning) return;
      this.waiting.delete(query);
      if (query.settled) continue;
      restart();
      // The restarted query may have finished at once, or be waiting for something else. The next query can then start.
      if (!this.isRunning) this.clock.defer(() => this.restartNext());
      return;
    }
  }
}
