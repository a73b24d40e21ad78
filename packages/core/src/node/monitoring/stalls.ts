import type { NodeContext } from '../context/context.js';

/** Reports each event-loop stall or storage stall once, whether consensus or the ticker notices it first. */
export class Stalls {
  private loopReportedAt = Number.NEGATIVE_INFINITY;
  /** The start time of the write last reported as stalled. */
  private reportedWrite = 0;

  constructor(private readonly context: NodeContext) {}

  /**
   * Reports a blocked event loop or a stalled storage write. Called on every tick; `lateMs` is how late that tick
   * fired.
   */
  poll(now: number, lateMs: number): void {
    const { writes, options } = this.context.replica;
    if (lateMs >= options.loopStallTimeoutMs) this.loop(now, lateMs);
    const sinceMs = now - writes.writingSince;
    if (sinceMs >= options.diskStallTimeoutMs) this.storage(sinceMs);
  }

  loop(now: number, blockedMs: number): void {
    const isReported = now - blockedMs < this.loopReportedAt;
    this.loopReportedAt = now;
    if (isReported) return;
    this.context.logger.error(
      { blockedMs },
      'the event loop was blocked: synchronous code ran for too long, or the process was paused',
    );
    this.context.emitter.emit('loop.stalled', { blockedMs });
  }

  storage(sinceMs: number): void {
    const { writingSince } = this.context.replica.writes;
    if (writingSince === this.reportedWrite) return;
    this.reportedWrite = writingSince;
    this.context.logger.error({ sinceMs }, 'a storage write is stalled');
    this.context.emitter.emit('storage.stalled', { sinceMs });
  }
}
