import type { HealthLevel } from '@raft/base';

export interface Thresholds {
  readonly unhealthyThreshold: number;
  readonly healthyThreshold: number;
}

/** Derives the status from consecutive rounds, so that a single failure or success does not flip it. */
export class HealthTracker {
  status: HealthLevel = 'healthy';
  /** Consecutive failed and passed rounds. */
  failures = 0;
  successes = 0;

  /** `worst` is the worst level among the round's checks. */
  round(worst: HealthLevel, { unhealthyThreshold, healthyThreshold }: Thresholds): void {
    this.failures = worst === 'unhealthy' ? this.failures + 1 : 0;
    this.successes = worst === 'unhealthy' ? 0 : this.successes + 1;
    if (this.failures >= unhealthyThreshold) this.status = 'unhealthy';
    else if (this.status !== 'unhealthy' || this.successes >= healthyThreshold) {
      this.status = worst === 'healthy' ? 'healthy' : 'degraded';
    }
  }
}

export function worstOf(levels: readonly HealthLevel[]): HealthLevel {
  if (levels.includes('unhealthy')) return 'unhealthy';
  return levels.includes('degraded') ? 'degraded' : 'healthy';
}
