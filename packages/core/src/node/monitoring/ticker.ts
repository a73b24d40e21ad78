import type { Clock, Timer } from '../../contracts/clock.js';

/** `lateMs`: the event-loop delay of this tick. */
export type Beat = (now: number, lateMs: number) => void;

/** One timer for all periodic checks. */
export class Ticker {
  private timer: Timer | null = null;

  constructor(
    private readonly clock: Clock,
    /** Milliseconds; read before every tick. */
    private readonly interval: () => number,
    private readonly beat: Beat,
  ) {}

  start(): void {
    const due = this.clock.now() + this.interval();
    this.timer = this.clock.setTimer(() => {
      const now = this.clock.now();
      this.start();
      this.beat(now, now - due);
    }, this.interval());
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = null;
  }
}
