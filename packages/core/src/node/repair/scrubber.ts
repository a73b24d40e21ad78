import type { Timer } from '@raft/base';
import { inspectLog } from '../../disk/verify-log.js';
import type { NodeContext } from '../context/context.js';
import type { Snapshots } from '../snapshots/snapshots.js';
import type { LogRepair } from './log-repair.js';

/** The pause between two complete scans of the log and the snapshot. */
const restMs = 60_000;

/**
 * The minimum size that a step counts as. Each read has a fixed cost, so small records paced only by bytes would keep a
 * node busy.
 */
const minStepBytes = 64 * 1024;

export interface ScrubberParts extends NodeContext {
  readonly log: LogRepair;
  snapshots(): Snapshots;
}

/**
 * Slowly re-reads the log and the latest snapshot in rounds, to find and repair corruption while peers still have the
 * data.
 */
export class Scrubber {
  private timer: Timer | null = null;
  private working: Promise<void> = Promise.resolve();
  /**
   * The position of the scan: `entry` is the next log index to verify, and `offset` the next byte of the snapshot,
   * which is verified after the log.
   */
  private entry = 0;
  private offset = 0;
  /**
   * The last entry of this round. The log may grow faster than it is read, so later entries wait for the next round.
   */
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
      // While scrubbing is off, poll for it being turned on again.
      if (options.scrubBytesPerSecond === 0) return this.later(restMs);
      this.working = this.step().then((pauseMs) => this.later(pauseMs), onFailure);
    }, delayMs);
  }

  /**
   * Verifies the next piece of the log or the snapshot. Returns how many milliseconds to pause in order to keep to
   * `scrubBytesPerSecond`.
   */
  private async step(): Promise<number> {
    const { replica, log, options, storage } = this.parts;
    this.end = Math.min(this.end, replica.writes.durableIndex);
    const pauseFor = (bytes: number): number =>
      (1_000 * Math.max(bytes, minStepBytes)) / Math.max(1, options.scrubBytesPerSecond);
    this.entry = Math.max(this.entry, replica.log.firstIndex);
    if (this.entry <= this.end) {
      const { next, bytes, damaged } = await inspectLog(storage, this.entry, this.end);
      if (damaged !== null) await log.repair(damaged.first);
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
