import {
  CircuitBreaker,
  type CircuitBreakerOptions,
  type CircuitLimits,
  type CircuitStatus,
  settingsFrom,
} from './circuit-breaker.js';

/** One circuit breaker per target, created on first use. */
export class Circuits {
  private readonly breakers = new Map<string, CircuitBreaker>();

  /** Throws `RAFT_INVALID_CONFIG` when an option is out of range. */
  constructor(private options: CircuitBreakerOptions = {}) {
    // Now, because a transport first uses a circuit in its node's main loop.
    settingsFrom(options);
  }

  /** The circuit to `target`. */
  to(target: string): CircuitBreaker {
    const existing = this.breakers.get(target);
    if (existing !== undefined) return existing;
    const breaker = new CircuitBreaker(target, this.options);
    this.breakers.set(target, breaker);
    return breaker;
  }

  /** Changes the limits of existing and future circuits. */
  change(limits: CircuitLimits): void {
    settingsFrom({ ...this.options, ...limits });
    this.options = { ...this.options, ...limits };
    for (const breaker of this.breakers.values()) breaker.change(limits);
  }

  /** The status of every circuit, for statistics and health checks. */
  states(): CircuitStatus[] {
    return [...this.breakers.values()].map(({ status }) => status);
  }

  /** Removes the circuit of a target that no longer exists. */
  forget(target: string): void {
    this.breakers.delete(target);
  }
}
