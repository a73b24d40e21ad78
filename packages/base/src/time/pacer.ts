/** How long tasks may run in one event-loop iteration. */
const sliceMs = 5;

/**
 * Runs tasks in order: at once while they are quick, and otherwise spread over event-loop iterations. A server that handled a burst
 * of large requests in one iteration would hold up its node's heartbeats, and cause an election.
 */
export class Pacer {
  private readonly waiting = new Set<() => void>();
  private spentMs = 0;
  private isScheduled = false;

  run(task: () => void): void {
    this.waiting.add(task);
    this.work();
  }

  /** Like `run`, for an asynchronous task. Only its work before the first `await` counts towards the time slice. */
  start<T>(task: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.run(() => {
        try {
          task().then(resolve, reject);
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  private work(): void {
    for (const task of this.waiting) {
      if (this.spentMs >= sliceMs) break;
      this.waiting.delete(task);
      const startedAt = performance.now();
      task();
      this.spentMs += performance.now() - startedAt;
    }
    if (this.isScheduled || this.spentMs === 0) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      this.spentMs = 0;
      this.work();
    });
  }
}
