export interface Run extends Disposable {
  /** Whether a stop has told the holder of a lease to finish, which this run may have taken. */
  wasInterrupted(): boolean;
}

/**
 * The jobs and cron runs in progress. A handler may give up at the signal of a lock just as at its own, so a stop
 * interrupts leases only once the runs have ended or are aborted.
 */
export class Runs {
  #started = 0;
  #inProgress = 0;
  /** The runs with lower numbers began before a lease that has been interrupted. */
  #interrupted = 0;
  #waits = true;
  readonly #waiting: (() => void)[] = [];

  get delaysLeases(): boolean {
    return this.#inProgress > 0 && this.#waits;
  }

  begin(): Run {
    const number = this.#started++;
    this.#inProgress++;
    return {
      wasInterrupted: () => number < this.#interrupted,
      [Symbol.dispose]: () => {
        this.#inProgress--;
        this.#interruptLeases();
      },
    };
  }

  /** Call at the grant of a lease. Returns its holding's `interrupt`. `tell` returns false if the lease has already ended. */
  deferred<Reason>(tell: (reason: Reason) => boolean): (reason: Reason) => void {
    const earlier = this.#started;
    return (reason) => {
      this.#waiting.push(() => {
        if (tell(reason)) this.#interrupted = Math.max(this.#interrupted, earlier);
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
