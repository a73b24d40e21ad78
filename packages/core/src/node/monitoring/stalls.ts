import type { Replica } from '../../consensus/replica.js';
import type { Logger } from '../../contracts/logger.js';
import type { Emitter } from '../loop/emitter.js';

export interface StallsParts {
  readonly replica: Replica;
  readonly emitter: Emitter;
  readonly logger: Logger;
}

/** Reports each event-loop stall or storage stall once, whether consensus or the ticker notices it first. */
export class Stalls {
  private loopReportedAt = Number.NEGATIVE_INFINITY;
  /** The start time of the write last reported as stalled. */
  private reportedWrite = 0;

  constructor(private readonly parts: StallsParts) {}

  /** Called periodically. On a leader, consensus notices first. */
  poll(now: number, lateMs: number): void {
    const { writes, options } = this.parts.replica;
    if (lateMs >= options.loopStallTimeoutMs) this.loop(now, lateMs);
    const sinceMs = now - writes.writingSince;
    if (sinceMs >= options.diskStallTimeoutMs) this.storage(sinceMs);
  }

  loop(now: number, blockedMs: number): void {
    const isReported = now - blockedMs < this.loopReportedAt;
    this.loopReportedAt = now;
    if (isReported) return;
    this.parts.logger.error(
      { blockedMs },
      'the event loop was blocked: synchronous code ran for too long, or the process was paused',
    );
    this.parts.emitter.emit('loop.stalled', { blockedMs });
  }

  storage(sinceMs: number): void {
    const { writingSince } = this.parts.replica.writes;
    if (writingSince === this.reportedWrite) return;
    this.reportedWrite = writingSince;
    this.parts.logger.error({ sinceMs }, 'a storage write is stalled');
    this.parts.emitter.emit('storage.stalled', { sinceMs });
  }
}
