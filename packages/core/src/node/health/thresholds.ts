import type { HealthLevel } from '../../api/health.js';

export interface Thresholds {
  readonly unhealthyThreshold: number;
  readonly healthyThreshold: number;
}

/** What follows from one round after the other: a single failure proves nothing, and neither does a single success. */
export class Verdict {
  status: HealthLevel = 'healthy';
  /** Rounds in a row that have failed, and that have passed. */
  failures = 0;
  successes = 0;

  /** `worst` is the worst level that a check has found. */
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
