import type { Rng } from '../engine/random.js';

export type DiskFault = 'writeError' | 'full' | 'readError';

/** The current behaviour of a disk. Faults change it, and the liveness phase resets it. */
export interface DiskBehaviour {
  /** Milliseconds that one operation takes, uniformly. */
  minLatencyMs: number;
  maxLatencyMs: number;
  /** Milliseconds that a sync takes in addition. Default 0. */
  syncMs?: number;
  /** Independent operations may complete in another order than they were issued. */
  outOfOrder: boolean;
  /** Nothing that is issued completes. */
  hung: boolean;
  /** Operations left until the fault strikes; null for none. */
  armed: { readonly fault: DiskFault; countdown: number } | null;
  /** The disk is full, and rejects every write, until this virtual time. */
  fullUntil: number;
}

export function healthyDisk(): DiskBehaviour {
  return { minLatencyMs: 0.2, maxLatencyMs: 3, outOfOrder: false, hung: false, armed: null, fullUntil: 0 };
}

/** Milliseconds of one operation. */
export function latency(behaviour: DiskBehaviour, rng: Rng): number {
  return rng.between(behaviour.minLatencyMs, behaviour.maxLatencyMs);
}

/** Counts an operation; true when `fault` strikes it. */
export function strikes(behaviour: DiskBehaviour, fault: DiskFault): boolean {
  const { armed } = behaviour;
  if (armed === null || armed.fault !== fault) return false;
  if (armed.countdown-- > 0) return false;
  behaviour.armed = null;
  return true;
}
