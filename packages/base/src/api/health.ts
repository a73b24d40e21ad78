/** `degraded`: the node works but needs attention. `unhealthy`: it does not work. */
export type HealthLevel = 'healthy' | 'degraded' | 'unhealthy';

/** The result of a health probe. */
export interface HealthFinding {
  readonly level: HealthLevel;
  /** What was found, in a sentence. */
  readonly message: string;
  /** The recommended action, if one is needed. */
  readonly nextStep?: string;
}

/**
 * Checks one thing. Returns null if the check does not apply to this node. A throw or `{ healthy: false }` counts as
 * `unhealthy`, `false` or an unknown `level` as `degraded`, and any other result without a `level` as `healthy`.
 */
export type HealthProbe = (options: {
  /** Aborted when the result is no longer awaited. */
  readonly signal: AbortSignal;
}) => HealthFinding | null | Promise<HealthFinding | null>;

/** The last result of one check. */
export interface HealthCheck {
  readonly name: string;
  /** Whether `level` is anything but `unhealthy`. */
  readonly healthy: boolean;
  readonly level: HealthLevel;
  readonly message: string;
  /** Null when no action is needed. */
  readonly nextStep: string | null;
  readonly durationMs: number;
  /** Wall-clock milliseconds. */
  readonly checkedAt: number;
  /** True for a check that `addHealthCheck` has added. */
  readonly isCustom?: boolean;
}

export interface HealthStatus {
  /** Whether `status` is anything but `unhealthy`. */
  readonly healthy: boolean;
  /** `unhealthy` after `unhealthyThreshold` failed rounds in a row, until `healthyThreshold` rounds in a row have passed. */
  readonly status: HealthLevel;
  readonly leader: string | null;
  /** `hasQuorum` and the next two fields have the same meaning as in `ClusterInfo`. */
  readonly hasQuorum: boolean;
  readonly totalNodes: number;
  readonly activeNodes: number | null;
  readonly checks: readonly HealthCheck[];
  /** Wall-clock milliseconds of the last round; null before the first. */
  readonly lastCheck: number | null;
}
