interface Waiting {
  readonly index: number;
  readonly waiter: IndexWaiter;
}

const leastToSweep = 1_000;

/**
 * The applied index, the callers that wait for it, and the lock between readers and the applier.
 *
 * Invariant: no query starts while the state is held, and the applier changes nothing while `queries > 0`.
 */
export class AppliedIndex {
  /** That of the query that has ended last: see `beginQuery`. */
  applierFactor = 1;
  private waiting: Waiting[] = [];
  /** Waiters that have timed out are dropped when the list reaches this length. */
  private sweepAt = leastToSweep;
  /** The lowest index that a caller waits for. */
  private lowest = Number.POSITIVE_INFINITY;
  /** Invariant: `applied ≤ commit`, and it never decreases. */
  private index = 0;
  /** The applier is changing the state, or is waiting to. */
  private isHeld = false;
  /** Asynchronous queries that have not finished. */
  private queries = 0;
  private onQueriesEnded: (() => void) | null = null;

  get current(): number {
    return this.index;
  }

  get hasQueries(): boolean {
    return this.queries > 0;
  }

  add(index: number, waiter: IndexWaiter): void {
    if (index <= this.index && !this.isHeld) waiter.reached(this.index);
    else this.wait({ index, waiter });
  }

  private wait(waiting: Waiting): void {
    this.waiting.push(waiting);
    this.lowest = Math.min(this.lowest, waiting.index);
    if (this.waiting.length < this.sweepAt) return;
    this.waiting = this.waiting.filter(({ waiter }) => !waiter.settled);
    this.sweepAt = Math.max(leastToSweep, 2 * this.waiting.length);
  }

  /**
   * An asynchronous query is reading the state. Returns the function that ends it; further calls do nothing. If the applier
   * has waited for this query last, its own turn lasts `applierFactor` times as long as that wait.
   */
  beginQuery(applierFactor = 1): () => void {
    let isOpen = true;
    this.queries++;
    return () => {
      if (!isOpen) return;
      isOpen = false;
      this.applierFactor = applierFactor;
      if (--this.queries === 0) this.stopWaiting();
    };
  }

  /** Blocks readers until the next `advance`. Call it when the state machine begins an asynchronous change. */
  hold(): void {
    this.isHeld = true;
  }

  /** Holds the state, and resolves when the running queries have ended. */
  holdAfterQueries(): Promise<void> {
    this.hold();
    return new Promise((resolve) => {
      this.onQueriesEnded = resolve;
      if (this.queries === 0) this.stopWaiting();
    });
  }

  /** Resolves `holdAfterQueries` now. */
  stopWaiting(): void {
    this.onQueriesEnded?.();
    this.onQueriesEnded = null;
  }

  /** Sets the applied index but keeps readers blocked. A later call of `advance` must release them. */
  advanceHeld(index: number): void {
    this.index = index;
    this.isHeld = true;
  }

  advance(index: number): void {
    this.index = index;
    this.isHeld = false;
    if (index < this.lowest) return;
    const due = this.waiting.filter((entry) => entry.index <= index);
    this.waiting = this.waiting.filter((entry) => entry.index > index && !entry.waiter.settled);
    this.lowest = this.waiting.reduce((lowest, entry) => Math.min(lowest, entry.index), Number.POSITIVE_INFINITY);
    for (const { waiter } of due) if (!waiter.settled) waiter.reached(index);
  }
}

/** A caller that waits for a read index, or for an index to be applied here. */
export interface IndexWaiter {
  readonly settled: boolean;
  reached(index: number): void;
}
