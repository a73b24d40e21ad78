import type { Clock, Timer } from '@raft/core';

/** Detects inactivity. Costs one comparison per event instead of one timer. */
export class IdleTimer {
  private last: number;
  private timer: Timer | undefined;

  /** @param timeoutMs 0 disables the timeout */
  constructor(
    private readonly clock: Clock,
    private readonly timeoutMs: number,
    private readonly onIdle: () => void,
  ) {
    this.last = clock.now();
    if (timeoutMs > 0) this.arm(timeoutMs);
  }

  /** Records activity at clock time `now`. */
  touch(now: number): void {
    this.last = now;
  }

  stop(): void {
    this.timer?.cancel();
  }

  private arm(delayMs: number): void {
    this.timer = this.clock.setTimer(() => this.check(), delayMs);
  }

  private check(): void {
    const leftMs = this.last + this.timeoutMs - this.clock.now();
    if (leftMs > 0) this.arm(leftMs);
    else this.onIdle();
  }
}
