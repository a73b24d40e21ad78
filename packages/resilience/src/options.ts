import { OptionRules } from '@raft/base/helpers';

const atLeast = (min: number) => ({ min, allowsFraction: true });

export const backoffRules = new OptionRules({
  call: 'a backoff',
  types: { retryDelayMs: atLeast(0), retryBackoffFactor: atLeast(1), maxRetryDelayMs: atLeast(0) },
});

export const breakerRules = new OptionRules({
  call: 'a circuit breaker',
  types: { circuitBreakerThreshold: atLeast(0), circuitBreakerTimeoutMs: atLeast(0) },
});

export const retryRules = new OptionRules({ call: 'a retry', types: { maxRetries: atLeast(0) } });
