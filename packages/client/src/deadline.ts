import { systemClock } from '@raft/core';
import { realNow } from '@raft/wire/client';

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
  real = 0;
  system = 0;

  set(delayMs: number, now: Moment = moment()): void {
    this.real = now.real + delayMs;
    this.system = now.system + delayMs;
  }

  leftMs(now: Moment): number {
    return Math.min(this.real - now.real, this.system - now.system);
  }
}
