import { type Clock, systemClock } from '@raft/base';
import type { Holdings } from '@raft/base/internal';
import type { Kv } from './keys.js';

/** For how long a process starts handlers before it yields to the event loop. */
const sliceMs = 100;

const slices = new WeakMap<Holdings, TimeSlice>();

/** Keeps handlers that compute from adding up to one long stall, in which their process would lose its leases. */
export class TimeSlice {
  /** Resolves when the current slice has ended. Another caller may use up the next one first. */
  over: Promise<void> = Promise.resolve();
  #began: number | undefined;
  readonly #clock: Clock;

  /** All handlers of a node or client share one. */
  static of({ holdings, clock }: Kv): TimeSlice {
    const slice = slices.get(holdings) ?? new TimeSlice(clock);
    slices.set(holdings, slice);
    return slice;
  }

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether a handler may start now. Begins a slice if there is none. */
  admits(): boolean {
    if (this.#began !== undefined) return this.#clock.now() - this.#began < sliceMs;
    this.#began = this.#clock.now();
    this.over = new Promise((resolve) => {
      const end = (): void => {
        this.#began = undefined;
        resolve();
      };
      // The recipes also work with a test's clock that has only timers.
      const loop = typeof this.#clock.defer === 'function' ? this.#clock : systemClock;
      // Timers keep the leases alive, and only a second `defer` is sure to come after them.
      loop.defer(() => (this.admits() ? end() : loop.defer(end)));
    });
    return true;
  }
}
