export interface Run extends Disposable {
  /** Whether a stop has run out of time for this run, which may therefore have given up at some signal. */
  wasInterrupted(): boolean;
}

/**
 * The jobs and cron runs in progress. A handler may give up at the signal of any lock just as at its own, and nobody can
 * see which one it follows. So a stop tells no holder while a run still has time, and trusts no run that returns later.
 */
export class Runs {
  #inProgress = 0;
  #areOverdue = false;
  readonly #waiting: (() => void)[] = [];

  /** Whether a run is in progress and still has time. */
  get delaysLeases(): boolean {
    return this.#inProgress > 0 && !this.#areOverdue;
  }

  /** Call before a stop begins, because the holders may have been told afterwards. */
  begin(): Run {
    this.#inProgress++;
    return {
      wasInterrupted: () => this.#areOverdue,
      [Symbol.dispose]: () => {
        this.#inProgress--;
        this.#tellWaiting();
      },
    };
  }

  /** Returns a holding's `interrupt`, which calls `tell` once the runs have ended or are overdue. */
  deferred<Reason>(tell: (reason: Reason) => void): (reason: Reason) => void {
    return (reason) => {
      this.#waiting.push(() => tell(reason));
      this.#tellWaiting();
    };
  }

  /** Resolves once the runs have ended or are overdue. */
  over(): Promise<void> {
    return new Promise((resolve) => this.deferred<void>(resolve)());
  }

  /** Ends the time of all runs. */
  expire(): void {
    this.#areOverdue = true;
    this.#tellWaiting();
  }

  #tellWaiting(): void {
    if (this.delaysLeases) return;
    for (const tell of this.#waiting.splice(0)) tell();
  }
}
