import type { Clock, Timer } from '@raft/base';

const none: Timer = Object.freeze({ cancel: () => {} });

/** A node's clock, whose timers are cancelled when the node stops so that they do not keep the process alive. */
export class ScopedClock implements Clock {
  private readonly armed = new Set<Timer>();
  private ended = false;

  constructor(private readonly clock: Clock) {}

  now(): number {
    return this.clock.now();
  }

  wallNow(): number {
    return this.clock.wallNow();
  }

  defer(callback: () => void): void {
    this.clock.defer(callback);
  }

  setTimer(callback: () => void, delayMs: number): Timer {
    if (this.ended) return none;
    const timer = this.clock.setTimer(() => {
      this.armed.delete(timer);
      callback();
    }, delayMs);
    this.armed.add(timer);
    return {
      cancel: () => {
        this.armed.delete(timer);
        timer.cancel();
      },
    };
  }

  /** Cancels all timers, and ignores new ones. */
  end(): void {
    this.ended = true;
    for (const timer of this.armed) timer.cancel();
    this.armed.clear();
  }
}
