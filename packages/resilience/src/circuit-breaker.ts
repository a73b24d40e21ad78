import { RaftError, type RaftErrorCode } from '@raft/base';
import {
  BrokenCircuitError,
  type CircuitBreakerPolicy,
  CircuitState as CockatielState,
  ConsecutiveBreaker,
  circuitBreaker as cockatielBreaker,
  handleWhen,
} from 'cockatiel';
import { breakerRules } from './options.js';
import { unawaited } from './unawaited.js';

export interface CircuitBreakerOptions {
  /** Consecutive failures that open the circuit. 0: it never opens. Default 5. */
  readonly circuitBreakerThreshold?: number;
  /** How long an open circuit rejects calls, in milliseconds. The next call is then a probe. Default 30,000. */
  readonly circuitBreakerTimeoutMs?: number;
  /** The error code with which an open circuit rejects calls. Default `RAFT_TRANSPORT_UNAVAILABLE`. */
  readonly unavailableCode?: RaftErrorCode;
  /** Called after each change of state. */
  onChange?(status: CircuitStatus): void;
}

/** The options that can be changed while a circuit is in use. */
export type CircuitLimits = Pick<CircuitBreakerOptions, 'circuitBreakerThreshold' | 'circuitBreakerTimeoutMs'>;

function settingsFrom(options: CircuitBreakerOptions): Required<Omit<CircuitBreakerOptions, 'onChange'>> {
  const { circuitBreakerThreshold = 5, circuitBreakerTimeoutMs = 30_000, unavailableCode } = options;
  breakerRules.checkAll(options);
  return {
    circuitBreakerThreshold,
    circuitBreakerTimeoutMs,
    unavailableCode: unavailableCode ?? 'RAFT_TRANSPORT_UNAVAILABLE',
  };
}

/**
 * `closed`: calls pass. `open`: the target failed several times in a row, and calls are rejected at once. `half-open`:
 * one probe is in flight, and other calls wait for its result.
 */
export type CircuitState = 'closed' | 'open' | 'half-open';

/** For statistics and health. */
export interface CircuitStatus {
  readonly target: string;
  readonly state: CircuitState;
  /** The last failure; empty while the circuit is closed. */
  readonly reason: string;
}

/** The errors that mean that the target did not respond. */
const unresponsiveCodes: ReadonlySet<RaftErrorCode> = new Set<RaftErrorCode>([
  'RAFT_TRANSPORT_UNAVAILABLE',
  'RAFT_CONNECTION_FAILED',
  'RAFT_CONNECTION_TIMEOUT',
  'RAFT_CONNECTION_LIMIT',
  'RAFT_DISCOVERY_UNAVAILABLE',
  'RAFT_TIMEOUT',
]);

const stateNames: Readonly<Record<CockatielState, CircuitState>> = {
  [CockatielState.Closed]: 'closed',
  [CockatielState.Open]: 'open',
  [CockatielState.HalfOpen]: 'half-open',
  [CockatielState.Isolated]: 'open',
};

/**
 * Fails fast while a target is unresponsive. Only network errors and timeouts count as failures: a rejection by the
 * target is a response.
 */
export class CircuitBreaker {
  private options: Required<Omit<CircuitBreakerOptions, 'onChange'>>;
  private readonly onChange: CircuitBreakerOptions['onChange'];
  private policy: CircuitBreakerPolicy;
  private openUntil = 0;

  /**
   * @param target the name of the called service, for messages and statistics
   *
   * Throws `RAFT_INVALID_CONFIG` when an option is out of range.
   */
  constructor(
    readonly target: string,
    options: CircuitBreakerOptions = {},
  ) {
    this.options = settingsFrom(options);
    this.onChange = typeof options.onChange === 'function' ? options.onChange : undefined;
    this.policy = this.closed();
  }

  get status(): CircuitStatus {
    const state = stateNames[this.policy.state];
    return { target: this.target, state, reason: state === 'closed' ? '' : this.lastFailure().message };
  }

  /**
   * Runs `work`. An open circuit rejects at once with `unavailableCode`; `details.retryAfterMs` is the time until the
   * next probe.
   */
  async run<T>(work: () => T | Promise<T>): Promise<T> {
    try {
      return await this.policy.execute(work);
    } catch (error) {
      throw error instanceof BrokenCircuitError ? this.unavailable() : error;
    }
  }

  /** Changes the limits. An open circuit keeps its current timeout, and uses the new limits once it closes. */
  change(limits: CircuitLimits): void {
    this.options = settingsFrom({ ...this.options, ...limits });
    if (this.policy.state === CockatielState.Closed) this.policy = this.closed();
  }

  /** Closes the circuit, for example after a message from the target has arrived. */
  reset(): void {
    if (this.policy.state === CockatielState.Closed) return;
    this.policy = this.closed();
    unawaited('onChange', this.onChange?.(this.status));
  }

  private closed(): CircuitBreakerPolicy {
    const { circuitBreakerTimeoutMs: halfOpenAfter, circuitBreakerThreshold } = this.options;
    const threshold = circuitBreakerThreshold === 0 ? Number.POSITIVE_INFINITY : circuitBreakerThreshold;
    const policy = cockatielBreaker(
      handleWhen((error) => this.isFailure(error)),
      { halfOpenAfter, breaker: new ConsecutiveBreaker(threshold) },
    );
    policy.onStateChange((state) => {
      if (policy !== this.policy) return;
      if (state === CockatielState.Open) this.openUntil = Date.now() + halfOpenAfter;
      // The limits can have changed since it opened.
      if (state === CockatielState.Closed) this.policy = this.closed();
      unawaited('onChange', this.onChange?.(this.status));
    });
    return policy;
  }

  /** An aborted probe counts as a failure: it has not shown that the target is back. */
  private isFailure(error: unknown): boolean {
    if (error instanceof RaftError) return unresponsiveCodes.has(error.code);
    return this.policy.state === CockatielState.HalfOpen;
  }

  private lastFailure(): Error {
    const failure = this.policy.lastFailure;
    const error = failure !== undefined && 'error' in failure ? failure.error : 'no response';
    return error instanceof Error ? error : new Error(String(error));
  }

  private unavailable(): RaftError {
    const { unavailableCode } = this.options;
    const retryAfterMs = Math.max(0, this.openUntil - Date.now());
    const cause = this.lastFailure();
    const message = `the circuit to ${this.target} is open for another ${retryAfterMs} ms after repeated failures: ${cause.message}`;
    return new RaftError(unavailableCode, message, { cause, details: { target: this.target, retryAfterMs } });
  }
}
