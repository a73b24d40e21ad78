import type { Clock, Timer } from '@raft/core';
import type { Host } from './model.js';
import type { SimulatedProcess } from './run.js';

/** Minimum timer lateness in milliseconds, so that rounding never fires one early. */
const slackMs = 0.002;
/** A longer timer is made of hops of this many milliseconds. */
const longestHopMs = 1_000;

/** The clock of one run of a node. Its timers stop when the run ends. */
export class VirtualClock implements Clock {
  /** Timers that are armed. */
  armed = 0;

  constructor(
    private readonly host: Host,
    private readonly run: SimulatedProcess,
  ) {}

  now(): number {
    return this.host.clock.now(this.host.world.now);
  }

  wallNow(): number {
    return this.host.clock.wallNow(this.host.world.now);
  }

  setTimer(callback: () => void, delayMs: number): Timer {
    const { host, run } = this;
    if (run.dead) return { cancel: () => {} };
    if (run.state === 'stopped') {
      host.world.violate('timer after stop', `${host.id} armed a timer after stop() had resolved`);
    }
    const due = this.now() + delayMs;
    let live = true;
    let scheduled = this.arm(delayMs, () => fire());
    this.armed++;
    const fire = (): void => {
      const left = due - this.now();
      if (left > 0) {
        scheduled = this.arm(left, fire);
        return;
      }
      live = false;
      this.armed--;
      callback();
    };
    return {
      cancel: () => {
        if (!live) return;
        live = false;
        this.armed--;
        scheduled.cancelled = true;
      },
    };
  }

  defer(callback: () => void): void {
    this.host.post(this.run, this.host.turnMs, callback);
  }

  private arm(delayMs: number, fire: () => void): ReturnType<Host['post']> {
    const { host, run } = this;
    // Re-check soon, because the clock's rate may change. A stopped clock gives no estimate.
    const expected = host.clock.rate === 0 ? delayMs : delayMs / host.clock.rate;
    return host.post(run, Math.min(Math.max(0, expected), longestHopMs) + slackMs + host.timerLateness(), fire);
  }
}
