/** A flush that is later than this shows a block. Shorter delays are those of a busy process. */
const leastBlockMs = 100;

/**
 * Adds up the time in which something other than a command blocked the event loop while a burst was queued. A node
 * flushes at least once per heartbeat, so a longer gap between two flushes shows such a block.
 */
export class BlockedTime {
  totalMs = 0;
  /** The time of the last flush, less the time of all synchronous commands; null if no command was queued then. */
  #flushedAt: number | null = null;
  /** The deadline of the queue's first command. A queue that outlasts it holds a flood, whose blocks are likely to recur. */
  #burstEndsAt: number | null = null;

  flushed(now: number, commandsMs: number, heartbeatIntervalMs: number, firstDeadline: number): void {
    const at = now - commandsMs;
    const lateMs = at - (this.#flushedAt ?? at) - heartbeatIntervalMs;
    this.#burstEndsAt ??= firstDeadline;
    if (lateMs >= leastBlockMs && now < this.#burstEndsAt) this.totalMs += lateMs;
    this.#flushedAt = at;
  }

  queueEmptied(): void {
    this.#flushedAt = null;
    this.#burstEndsAt = null;
  }
}
