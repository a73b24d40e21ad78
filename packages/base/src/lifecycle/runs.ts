export interface Run extends Disposable {
  /** Whether a stop has told the holder of a lease to finish, which this run may have taken, and the holder can have noticed. */
  wasInterrupted(): boolean;
}

/**
 * The jobs and cron runs in progress. A handler may give up at the signal of a lock just as at its own, so a stop
 * interrupts leases only once the runs have ended or are aborted.
 */
export class Runs {
  #started = 0;
  #inProgress = 0;
  /** The leases that have been interrupted. The runs with numbers below `earlier` began before such a lease. */
  readonly #interrupted: { readonly earlier: number; isObserved(): boolean }[] = [];
  #waits = true;
  readonly #waiting: (() => void)[] = [];

  get delaysLeases(): boolean {
    return this.#inProgress > 0 && this.#waits;
  }

  begin(): Run {
    const number = this.#started++;
    this.#inProgress++;
    return {
      wasInterrupted: () => this.#interrupted.some(({ earlier, isObserved }) => number < earlier && isObserved()),
      [Symbol.dispose]: () => {
        this.#inProgress--;
        this.#interruptLeases();
      },
    };
  }

  /**
   * Call at the grant of a lease. Returns its holding's `interrupt`. `tell` returns false if the lease has already ended.
   * `isObserved` is called when a run ends, because a holder may first check its lease after the interruption.
   */
  deferred<Reason>(tell: (reason: Reason) => boolean, isObserved: () => boolean): (reason: Reason) => void {
    const earlier = this.#started;
    return (reason) => {
      this.#waiting.push(() => {
        if (tell(reason)) this.#interrupted.push({ earlier, isObserved });
      });
      this.#interruptLeases();
    };
  }

  /** From now on, leases are interrupted without waiting for the runs. */
  stopWaiting(): void {
    this.#waits = false;
    this.#interruptLeases();
  }

  #interruptLeases(): void {
    if (this.delaysLeases) return;
    for (const interrupt of this.#waiting.splice(0)) interrupt();
  }
}
