import type { Timer } from '@raft/base';
import { LostTime } from '@raft/base/internal';
import type { NodeContext } from '../context/context.js';

/** A log write of this duration is a stall. A large write to a sound disk takes less. */
const stallMs = 200;
const stepMs = 10;
const steps = 5;

/**
 * Sums the log writes that stalled on the disk. A write also takes long while other code blocks the event loop, so a
 * write counts only if a few short timers have fired on time while it was pending.
 */
export class SyncStalls {
  readonly lost = new LostTime();
  /** Whether the pending write is known to wait for the disk. */
  #isOnDisk = false;
  #timer: Timer | null = null;

  constructor(private readonly context: Pick<NodeContext, 'clock' | 'replica'>) {}

  /** Called on every tick, so that a fast write costs nothing. */
  poll(now: number): void {
    const { writingSince } = this.context.replica.writes;
    if (this.#timer === null && !this.#isOnDisk && now - writingSince >= stepMs) this.#watch(writingSince, now, steps);
  }

  /** The pending write has completed. */
  written(durationMs: number): void {
    if (!this.#isOnDisk) return;
    this.#isOnDisk = false;
    if (durationMs >= stallMs) this.lost.add(durationMs, this.context.clock.now());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #watch(write: number, startedAt: number, stepsLeft: number): void {
    const { clock, replica } = this.context;
    this.#timer = clock.setTimer(() => {
      this.#timer = null;
      if (replica.writes.writingSince !== write || clock.now() - startedAt > 2 * steps * stepMs) return;
      if (stepsLeft > 1) this.#watch(write, startedAt, stepsLeft - 1);
      else this.#isOnDisk = true;
    }, stepMs);
  }
}
