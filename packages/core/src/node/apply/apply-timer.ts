import type { Clock } from '@raft/base';

/** How long the entries of one block may block the event loop. A pause within a block costs more than a pause between two blocks. */
const blockSliceMs = 20;

/** Times the entries that the applier runs, with one reading of the clock for each. */
export class ApplyTimer {
  /** The time that entries have blocked the event loop, since it was last set to 0. */
  busyMs = 0;
  /** The time that entries have blocked the event loop since the node's start. */
  totalBusyMs = 0;
  /** When the last entry ended, or the current entry began. */
  now = 0;
  #pausesAt = 0;
  #durationsMs: number[] = [];

  constructor(private readonly clock: Clock) {}

  /**
   * Whether to pause within a block. A block's entries can together take long enough to delay heartbeats, or fill the heap
   * with their results.
   */
  get isOverdue(): boolean {
    return this.now >= this.#pausesAt;
  }

  beginSlice(): void {
    this.resume();
    this.#pausesAt = this.now + blockSliceMs;
  }

  /** Restarts the timing after a pause, so that the pause does not count towards the next entry. */
  resume(): void {
    this.now = this.clock.now();
  }

  /** Returns how long the entry took. */
  entryEnded(kind: 'synchronous' | 'asynchronous'): number {
    const startedAt = this.now;
    this.now = this.clock.now();
    const ms = this.now - startedAt;
    this.#durationsMs.push(ms);
    if (kind === 'synchronous') {
      this.busyMs += ms;
      this.totalBusyMs += ms;
    }
    return ms;
  }

  /** How long each entry took since the last call. */
  takeDurations(): readonly number[] {
    const durationsMs = this.#durationsMs;
    this.#durationsMs = [];
    return durationsMs;
  }
}
