import { systemClock } from '@raft/base';
import { realNow } from '@raft/base/internal';

/** A test may advance its timers by exactly a timeout, and floating-point sums are not exact. */
const roundingMs = 0.001;

/** A reading of real time, and of `systemClock`, which follows a test's fake timers. */
export interface Moment {
  readonly real: number;
  readonly system: number;
}

export function moment(): Moment {
  return { real: realNow(), system: systemClock.now() };
}

/** Passes as soon as either clock has reached it, as the client's timers fire. */
export class Deadline implements Moment {
  real = Number.POSITIVE_INFINITY;
  system = Number.POSITIVE_INFINITY;

  set(delayMs: number, now: Moment = moment()): void {
    this.real = now.real + delayMs;
    this.system = now.system + delayMs;
  }

  hasPassed(now: Moment): boolean {
    return this.real <= now.real || this.system - roundingMs <= now.system;
  }

  /** Moves this deadline so that it is no later than `other` on either clock. Returns whether it has moved. */
  lowerTo(other: Moment): boolean {
    if (this.real <= other.real && this.system <= other.system) return false;
    this.real = Math.min(this.real, other.real);
    this.system = Math.min(this.system, other.system);
    return true;
  }
}
