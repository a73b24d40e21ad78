import type { Replica } from '../../consensus/replica.js';
import type { Clock, Timer } from '../../contracts/clock.js';
import type { Storage } from '../../contracts/storage.js';
import { inspectLog } from '../../disk/verify-log.js';
import type { Snapshots } from '../snapshots/manager.js';
import type { LogRepair } from './log-repair.js';

/** Between the end of one round and the beginning of the next. */
const restMs = 60_000;

/** What a step counts as at least. A read costs by itself: paced by their bytes alone, small records keep a node busy. */
const minStepBytes = 64 * 1024;

export interface ScrubberParts {
  readonly replica: Replica;
  readonly log: LogRepair;
  readonly clock: Clock;
  readonly options: { readonly storage: Storage; readonly scrubBytesPerSecond: number };
  snapshots(): Snapshots;
  onFailure(error: unknown): void;
}

/**
 * Reads the log and the latest snapshot again and again, slowly: what has become unreadable is found, and made good, while
 * others still have it.
 */
export class Scrubber {
  private timer: Timer | null = null;
  private working: Promise<void> = Promise.resolve();
  /** The next entry to look at; after the last one, the next byte of the snapshot. */
  private entry = 0;
  private offset = 0;
  /** The last entry of this round. The log may grow faster than it is read: what comes later is for the next one. */
  private end = Number.POSITIVE_INFINITY;

  constructor(private readonly parts: ScrubberParts) {}

  start(): void {
    this.later(restMs);
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    await this.working;
  }

  private later(delayMs: number): void {
    const { clock, options, onFailure } = this.parts;
    this.timer = clock.setTimer(() => {
      // Turned off, it looks now and then whether it is on again.
      if (options.scrubBytesPerSecond === 0) return this.later(restMs);
      this.working = this.step().then((pauseMs) => this.later(pauseMs), onFailure);
    }, delayMs);
  }

  /** Gives the milliseconds to wait, so that the pace is kept. */
  private async step(): Promise<number> {
    const { replica, log, options } = this.parts;
    this.end = Math.min(this.end, replica.writes.durableIndex);
    const pauseFor = (bytes: number): number =>
      (1_000 * Math.max(bytes, minStepBytes)) / Math.max(1, options.scrubBytesPerSecond);
    this.entry = Math.max(this.entry, replica.log.firstIndex);
    if (this.entry <= this.end) {
      const { next, bytes, damaged } = await inspectLog(options.storage, this.entry, this.end);
      if (damaged !== null) await log.makeGood(damaged.first);
      this.entry = next;
      return pauseFor(bytes);
    }
    const bytes = await this.parts.snapshots().inspect(this.offset);
    this.offset += bytes;
    if (bytes > 0) return pauseFor(bytes);
    this.entry = 0;
    this.offset = 0;
    this.end = Number.POSITIVE_INFINITY;
    return restMs;
  }
}
