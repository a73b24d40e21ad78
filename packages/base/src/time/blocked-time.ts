/** A step that is this late shows a block. Shorter delays are those of a busy process. */
const leastBlockMs = 100;

/** Adds up the time in which the event loop was blocked, from the lateness of a step that recurs. */
export class BlockedTime {
  #totalMs = 0;
  #dueAt = Number.POSITIVE_INFINITY;

  get isMeasuring(): boolean {
    return this.#dueAt !== Number.POSITIVE_INFINITY;
  }

  /** Includes a block that has just ended, because other work may run before the late step. */
  totalMsAt(now: number): number {
    const lateMs = now - this.#dueAt;
    return this.#totalMs + (lateMs >= leastBlockMs ? lateMs : 0);
  }

  /** Without a time, nothing is measured until the next call. */
  expectAt(dueAt = Number.POSITIVE_INFINITY): void {
    this.#dueAt = dueAt;
  }

  /** The expected step has run. Returns the total. */
  arrived(now: number): number {
    this.#totalMs = this.totalMsAt(now);
    this.expectAt();
    return this.#totalMs;
  }
}
