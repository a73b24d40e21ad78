import type { Clock } from '@raft/base';

const share = 0.05;
const burstMs = 20;

/** A token bucket that keeps optional work to a twentieth of the time. */
export class TimeBudget {
  private creditMs = burstMs;
  private at: number;

  constructor(private readonly clock: Pick<Clock, 'now'>) {
    this.at = clock.now();
  }

  get hasTime(): boolean {
    const now = this.clock.now();
    this.creditMs = Math.min(burstMs, this.creditMs + share * (now - this.at));
    this.at = now;
    return this.creditMs > 0;
  }

  charge(ms: number): void {
    this.creditMs -= ms;
  }

  spend<T>(work: () => T): T {
    const startedAt = this.clock.now();
    const result = work();
    this.charge(this.clock.now() - startedAt);
    return result;
  }
}
