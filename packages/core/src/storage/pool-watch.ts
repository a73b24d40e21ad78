import { randomFill } from 'node:crypto';

/** From this length on, a wait is a stall. A disk that has stalled is likely to stall again. */
export const stallMs = 100;
/** A stalled disk fills Node's thread pool too, with the application's file operations. That backlog ends within this time. */
const backlogMs = 5_000;
/** The longest default election timeout. From this wait on, the pool itself costs a leader its leadership. */
const harmfulWaitMs = 2_000;

/** A task for Node's thread pool that takes no time and needs no disk. */
export function emptyPoolTask(): Promise<void> {
  return new Promise((resolve) => randomFill(new Uint8Array(1), () => resolve()));
}

/** What the watch needs to know of the disk. */
export interface WatchedDisk {
  /** Whether the disk counts as slow because of a stall, whether that stall is certain or suspected. */
  isDistrusted(): boolean;
  /** The length of the last stall that was certainly the disk's. */
  lastStallMs(): number;
  /** A suspected stall has proved to be the disk's, so the disk counts as slow until `time`. */
  distrustUntil(time: number): void;
}

/**
 * Finds out whether a slow operation in the background has waited for the disk, or behind the application's tasks in Node's
 * thread pool. A wait in the pool must not count as a stall, which would keep the operation in that pool.
 */
export class PoolWatch {
  /** Until this time, the disk counts as slow because of a stall that may have been a wait in the pool. */
  suspectedUntil = 0;
  /** When the pool last proved to be busy. */
  #busyAt = Number.NEGATIVE_INFINITY;
  #isWatching = false;
  #isClosed = false;

  constructor(
    private readonly disk: WatchedDisk,
    private readonly probe: () => Promise<void>,
    private readonly now: () => number,
  ) {}

  /** Resolves with the time at which a task that is queued now has left the pool's queue. */
  reachedAt(): Promise<number> {
    return this.probe().then(this.now);
  }

  /** An operation that was queued at `queuedAt` has stalled. The disk is suspected until `until`, or until the pool proves busy. */
  suspect(queuedAt: number, until: number): void {
    if (queuedAt < this.#busyAt) return;
    this.suspectedUntil = Math.max(this.suspectedUntil, until);
    if (!this.#isWatching) void this.#watch();
  }

  /** Ends the probes, which would keep the process alive. */
  close(): void {
    this.#isClosed = true;
  }

  /**
   * The pool proves to be busy if every task has to wait, for longer than a stall's backlog would last. Only a wait that is
   * harmful, and longer than the disk's last stall, is worth the risk that the next stall blocks the event loop.
   */
  async #watch(): Promise<void> {
    const { disk, now } = this;
    this.#isWatching = true;
    const backlogEndsAt = now() + backlogMs;
    for (let isFirst = true; disk.isDistrusted() && !this.#isClosed; isFirst = false) {
      const queuedAt = now();
      await this.probe();
      const waitedMs = now() - queuedAt;
      // With a free pool, the stall was the disk's.
      if (isFirst && waitedMs < stallMs) disk.distrustUntil(this.suspectedUntil);
      if (waitedMs < Math.max(harmfulWaitMs, disk.lastStallMs())) break;
      if (queuedAt < backlogEndsAt) continue;
      this.#busyAt = now();
      this.suspectedUntil = 0;
    }
    this.#isWatching = false;
  }
}
