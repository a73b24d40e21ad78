import type { ContextWith } from '../shared/shared-parts.js';
import type { Snapshots } from './snapshots.js';

const restMs = 1_000;
/** These snapshots write at most 100 kB a second. */
const bytesPerMs = 100;
/** Each is paid for by a pause of this many times its duration, which keeps them below a hundredth of the time. */
const pausePerMs = 125;
/** This much of the pauses may be owed, so that a few quick snapshots can follow each other. */
const creditMs = 10_000;
/** The least pause after a snapshot that has failed, or has nearly cost an election. */
const longPauseMs = 30 * 60_000;

export interface RestSnapshotParts extends ContextWith<'disk'> {
  readonly snapshots: Pick<Snapshots, 'snapshotter' | 'latest' | 'ageMs'>;
  /** The last entry that ran the application's code. */
  lastCallIndex(): number;
}

/** Takes a snapshot once the application's commands rest, so that a crash leaves none for changed code to replay. */
export class RestSnapshot {
  private lastCall = { index: 0, seenAt: 0 };
  private paidUntil = Number.NEGATIVE_INFINITY;
  private polledAt = 0;
  /** The longest time between two ticks since the last of these snapshots began. */
  private stallMs = 0;

  constructor(private readonly parts: RestSnapshotParts) {}

  poll(now: number): void {
    const { snapshots, options, disk, lastCallIndex } = this.parts;
    this.stallMs = Math.max(this.stallMs, now - this.polledAt);
    this.polledAt = now;
    if (lastCallIndex() !== this.lastCall.index) this.lastCall = { index: lastCallIndex(), seenAt: now };
    const { index = 0, size = 0 } = snapshots.latest?.metadata ?? {};
    if (this.lastCall.index <= index || now - this.lastCall.seenAt < restMs || options.snapshotThreshold === 0) return;
    const isAffordable = now >= this.paidUntil - creditMs && snapshots.ageMs >= size / bytesPerMs;
    if (isAffordable && !snapshots.snapshotter.busy && !disk.isLow) void this.take(now);
  }

  private async take(startedAt: number): Promise<void> {
    const { snapshots, clock, options } = this.parts;
    this.stallMs = 0;
    // The snapshotter reports a failure.
    const taken = await snapshots.snapshotter.take().catch(() => null);
    const stallMs = Math.max(this.stallMs, clock.now() - this.polledAt) - options.heartbeatIntervalMs;
    let pauseMs = Math.max(pausePerMs * (clock.now() - startedAt), taken === null ? longPauseMs : 0);
    if (stallMs > options.electionTimeoutMinMs / 2) {
      // An operator may have made the periodic snapshots rare, or turned them off, to avoid such stalls.
      pauseMs = Math.max(pauseMs, longPauseMs, options.snapshotIntervalMs || Number.POSITIVE_INFINITY);
    }
    this.paidUntil = Math.max(this.paidUntil, startedAt) + pauseMs;
  }
}
