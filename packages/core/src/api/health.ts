/** `degraded`: works, and somebody should look at it. `unhealthy`: does not do what it is there for. */
export type HealthLevel = 'healthy' | 'degraded' | 'unhealthy';

/** What a check has found. */
export interface HealthFinding {
  readonly level: HealthLevel;
  /** What was found, in a sentence. */
  readonly message: string;
  /** What to do about it; only where something should be done. */
  readonly nextStep?: string;
}

/** Finds out about one thing; null when there is nothing to say about it on this node. A throw is `unhealthy`. */
export type HealthProbe = (options: {
  /** Aborts when nobody waits for the answer any more. */
  readonly signal: AbortSignal;
}) => HealthFinding | null | Promise<HealthFinding | null>;

/** The last result of one check. */
export interface HealthCheck {
  readonly name: string;
  /** Whether `level` is anything but `unhealthy`. */
  readonly healthy: boolean;
  readonly level: HealthLevel;
  readonly message: string;
  /** Null when there is nothing to be done. */
  readonly nextStep: string | null;
  readonly durationMs: number;
  /** Wall-clock milliseconds. */
  readonly checkedAt: number;
}

export interface HealthStatus {
  /** Whether `status` is anything but `unhealthy`. */
  readonly healthy: boolean;
  /** `unhealthy` after `unhealthyThreshold` failed rounds in a row, until `healthyThreshold` rounds in a row have passed. */
  readonly status: HealthLevel;
  readonly leader: string | null;
  /** This and the next two as in `ClusterInfo`. */
  readonly hasQuorum: boolean;
  readonly totalNodes: number;
  readonly activeNodes: number | null;
  readonly checks: readonly HealthCheck[];
  /** Wall-clock milliseconds of the last round; null before the first. */
  readonly lastCheck: number | null;
}
