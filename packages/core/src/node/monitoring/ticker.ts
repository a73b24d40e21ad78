import type { Clock, Timer } from '../../contracts/clock.js';

/** `lateMs`: how much later than it was due the event loop got to this. */
export type Beat = (now: number, lateMs: number) => void;

/** One timer for everything that has to be looked at now and then. */
export class Ticker {
  private timer: Timer | null = null;

  constructor(
    private readonly clock: Clock,
    /** Milliseconds; asked before every beat. */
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
