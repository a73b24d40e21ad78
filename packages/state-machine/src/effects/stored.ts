import type { TimerId } from './timer-queue.js';

export interface Timer {
  readonly at: number;
  readonly order: number;
  readonly command: string;
  readonly payload: unknown;
  /** How often the map could not take its steps. */
  readonly retries: number;
}

/**
 * The replicated state of steps and timers, which the digest and the snapshot cover. Each field is absent until it is first
 * needed. Snapshots hold these names, so they never change.
 */
export interface StoredEffects {
  timers?: Map<TimerId, Timer>;
  /** The `order` of the next timer. */
  timersMade?: number;
  /** The cluster time at which a timer last ran. */
  wokenAt?: number;
  /** See `EffectHooks.effectsHash`. */
  effectsHash?: number;
}
