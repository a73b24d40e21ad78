/** A condition variable, so that a test can await a state instead of a delay. */
export class Signal {
  private readonly waiters = new Set<() => void>();

  notify(): void {
    for (const look of [...this.waiters]) look();
  }

  /** Resolves as soon as `condition` holds; rejects, naming `what`, when it does not within `timeoutMs`. */
  until(condition: () => boolean, what: string, timeoutMs = 30_000): Promise<void> {
    if (condition()) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const finish = (settle: () => void) => {
        clearTimeout(timer);
        this.waiters.delete(look);
        settle();
      };
      const look = () => {
        if (condition()) finish(resolve);
      };
      const timer = setTimeout(
        () => finish(() => reject(new Error(`timed out after ${timeoutMs} ms waiting for: ${what}`))),
        timeoutMs,
      );
      this.waiters.add(look);
    });
  }
}
