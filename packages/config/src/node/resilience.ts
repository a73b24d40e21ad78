import { type Discovery, type Random, systemRandom } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';
import { load } from './packages.js';
import { renamed } from './renamed.js';

const retries = {
  max_retries: 'maxRetries',
  retry_delay: 'retryDelayMs',
  retry_backoff_factor: 'retryBackoffFactor',
  max_retry_delay: 'maxRetryDelayMs',
} as const;

const circuit = {
  circuit_breaker_threshold: 'circuitBreakerThreshold',
  circuit_breaker_timeout: 'circuitBreakerTimeoutMs',
} as const;

/** The limit that each key of the circuit breaker sets. */
export const circuitNames = { enable_circuit_breaker: 'circuitBreakerThreshold', ...circuit } as const;

export const circuitKeys = Object.keys(circuitNames).map((name) => `resilience.${name}`);

/** The options of `retrying`. */
export const retryOptions = ({ resilience }: ResolvedConfig) => ({
  ...renamed(resilience, retries),
  ...(!resilience.enable_retry && { maxRetries: 0 }),
});

/** The limits of a circuit breaker. */
export const circuitLimits = ({ resilience }: ResolvedConfig) => ({
  ...renamed(resilience, circuit),
  ...(!resilience.enable_circuit_breaker && { circuitBreakerThreshold: 0 }),
});

/** Wraps a discovery with retries and a circuit breaker. */
export async function resilient(
  discovery: Discovery,
  config: ResolvedConfig,
  random: Random = systemRandom,
): Promise<{ readonly discovery: Discovery; readonly companion: Companion }> {
  const { CircuitBreaker, retrying } = await load('@raft/resilience');
  const breaker = new CircuitBreaker(`the registry (${config.discovery.type})`, {
    ...circuitLimits(config),
    unavailableCode: 'RAFT_DISCOVERY_UNAVAILABLE',
  });
  let options = retryOptions(config);
  const call = <T>(work: () => Promise<T>): Promise<T> => retrying(() => breaker.run(work), { ...options, random });
  return {
    discovery: {
      start: () => call(() => discovery.start()),
      stop: () => discovery.stop(),
      register: (self) => call(() => discovery.register(self)),
      unregister: () => discovery.unregister(),
      getNodes: () => call(() => discovery.getNodes()),
      watch: (watching) => discovery.watch(watching),
      ...(discovery.describe !== undefined && { describe: discovery.describe.bind(discovery) }),
      // The node retries these itself.
      ...(discovery.bootstrapRecord !== undefined && { bootstrapRecord: discovery.bootstrapRecord }),
    },
    companion: {
      adopt(next) {
        options = retryOptions(next);
        breaker.change(circuitLimits(next));
      },
    },
  };
}
