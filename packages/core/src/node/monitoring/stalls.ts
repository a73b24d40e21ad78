import type { Replica } from '../../consensus/replica.js';
import type { Logger } from '../../contracts/logger.js';
import type { Emitter } from '../loop/emitter.js';

export interface StallsParts {
  readonly replica: Replica;
  readonly emitter: Emitter;
  readonly logger: Logger;
}

/** Says once that the event loop was blocked, or that the storage hangs, whoever notices it first. */
export class Stalls {
  private loopToldAt = Number.NEGATIVE_INFINITY;
  /** When the write began of which it was said that it hangs. */
  private toldWrite = 0;

  constructor(private readonly parts: StallsParts) {}

  /** Called now and then: a leader finds out by itself, and first. */
  look(now: number, lateMs: number): void {
    const { writes, options } = this.parts.replica;
    if (lateMs >= options.loopStallTimeoutMs) this.loop(now, lateMs);
    const sinceMs = now - writes.writingSince;
    if (sinceMs >= options.diskStallTimeoutMs) this.storage(sinceMs);
  }

  loop(now: number, blockedMs: number): void {
    const isTold = now - blockedMs < this.loopToldAt;
    this.loopToldAt = now;
    if (isTold) return;
    this.parts.logger.error(
      { blockedMs },
      'the event loop was blocked: synchronous code ran for too long, or the process was paused',
    );
    this.parts.emitter.emit('loop.stalled', { blockedMs });
  }

  storage(sinceMs: number): void {
    const { writingSince } = this.parts.replica.writes;
    if (writingSince === this.toldWrite) return;
    this.toldWrite = writingSince;
    this.parts.logger.error({ sinceMs }, 'a storage write is stalled');
    this.parts.emitter.emit('storage.stalled', { sinceMs });
  }
}
