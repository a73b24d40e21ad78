import {
  CircuitBreaker,
  type CircuitBreakerOptions,
  type CircuitLimits,
  type CircuitStatus,
} from './circuit-breaker.js';

/** One circuit breaker per target, created on first use. */
export class Circuits {
  private readonly breakers = new Map<string, CircuitBreaker>();

  constructor(private options: CircuitBreakerOptions = {}) {}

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
