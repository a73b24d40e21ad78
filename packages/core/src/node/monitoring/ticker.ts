import type { Clock, Timer } from '@raft/base';

/** `lateMs`: the event-loop delay of this tick. */
export type Tick = (now: number, lateMs: number) => void;

/** One timer for all periodic checks. */
export class Ticker {
  private timer: Timer | null = null;

  constructor(
    private readonly clock: Clock,
    /**
     * Returns the time between ticks in milliseconds. It is called before every tick, so the interval can change at run
     * time.
     */
    private readonly interval: () => number,
    private readonly tick: Tick,
  ) {}

  start(from: number = this.clock.now()): void {
    const intervalMs = this.interval();
    const due = from + intervalMs;
    this.timer = this.clock.setTimer(() => {
      const now = this.clock.now();
      this.start(now);
      this.tick(now, now - due);
    }, intervalMs);
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = null;
  }
}
