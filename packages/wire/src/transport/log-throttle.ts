import type { Clock, Logger } from '@raft/core';

/** The longest pause between two lines about a problem that lasts. */
const maxPauseMs = 3_600_000;
const firstPauseMs = 10_000;
/** Keys come from peers, so their number needs a bound. */
const maxKeys = 1_024;

interface Problem {
  readonly loggedAt: number;
  readonly pauseMs: number;
  suppressed: number;
}

/** Logs a problem that repeats with every retry: at once, then after pauses that double, with the number of lines left out. */
export class LogThrottle {
  /** Least recently logged first. */
  private readonly problems = new Map<string, Problem>();

  constructor(
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  /** @param key equal for repetitions of one problem */
  log(level: 'warn' | 'error', key: string, fields: Readonly<Record<string, unknown>>, message: string): void {
    const now = this.clock.now();
    const last = this.problems.get(key);
    if (last !== undefined && now - last.loggedAt < last.pauseMs) {
      last.suppressed++;
      return;
    }
    const isOngoing = last !== undefined && last.suppressed > 0;
    const pauseMs = isOngoing ? Math.min(2 * last.pauseMs, maxPauseMs) : firstPauseMs;
    this.problems.delete(key);
    this.problems.set(key, { loggedAt: now, pauseMs, suppressed: 0 });
    const [oldest] = this.problems.keys();
    if (oldest !== undefined && this.problems.size > maxKeys) this.problems.delete(oldest);
    this.logger[level](isOngoing ? { ...fields, suppressed: last.suppressed } : fields, message);
  }
}
