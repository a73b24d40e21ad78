import { type Config, loadConfig, type ResilienceConfig } from '@raft/config';
import { type Discovery, MemoryRegistry, memoryDiscovery, RaftError } from '@raft/core';
import { expect } from 'vitest';
import { resilient } from '../../src/node/resilience.js';
import { outcomeOf } from '../support/outcome.js';
import type { Observations } from './observation.js';

interface Calls {
  readonly outcome: string;
  /** How often the registry was asked, and how long that took in milliseconds. */
  readonly asked: number;
  readonly ms: number;
}

/** Asks a registry that fails some times, once or more. Every pause is as long as it may be. */
async function ask(resilience: ResilienceConfig, failures: number, calls = 1): Promise<Calls> {
  const given: Config = {
    node_id: 'a',
    cluster_id: 'c',
    bind_addr: '10.0.0.1',
    discovery: { type: 'consul' },
    resilience,
  };
  const { config } = await loadConfig(given, { env: {} });
  const working = memoryDiscovery({ registry: new MemoryRegistry() });
  await working.start();
  let asked = 0;
  const flaky: Discovery = {
    ...working,
    async getNodes() {
      if (++asked > failures) return working.getNodes();
      throw new RaftError('RAFT_DISCOVERY_UNAVAILABLE', 'it does not answer');
    },
  };
  const { discovery } = await resilient(flaky, config, () => 0.999);
  const startedAt = performance.now();
  let outcome = '';
  for (let call = 0; call < calls; call++) outcome = await outcomeOf(discovery.getNodes());
  return { outcome, asked, ms: performance.now() - startedAt };
}

/** How long eight retries take, in milliseconds. */
const patience = async (resilience: ResilienceConfig): Promise<number> =>
  (await ask({ enable_circuit_breaker: false, max_retries: 8, retry_delay: 1, ...resilience }, 8)).ms;

export const resilience: Observations<ResilienceConfig> = {
  enable_retry: [
    'what has failed is tried again',
    async () => {
      expect(await ask({ retry_delay: 1 }, 1)).toMatchObject({ outcome: 'done', asked: 2 });
      expect(await ask({ enable_retry: false }, 1)).toMatchObject({ outcome: 'RAFT_DISCOVERY_UNAVAILABLE', asked: 1 });
    },
  ],
  max_retries: [
    'no more often than that',
    async () => expect(await ask({ max_retries: 2, retry_delay: 1 }, 9)).toMatchObject({ asked: 3 }),
  ],
  retry_delay: [
    'after a pause',
    async () => expect(await patience({ retry_delay: 40, retry_backoff_factor: 1 })).toBeGreaterThan(300),
  ],
  retry_backoff_factor: [
    'which grows each time',
    async () => expect(await patience({ retry_backoff_factor: 2 })).toBeGreaterThan(240),
  ],
  max_retry_delay: [
    'up to a limit',
    async () => {
      const growth = { retry_backoff_factor: 100 };
      expect(await patience({ ...growth, max_retry_delay: 100 })).toBeGreaterThan(650);
      expect(await patience({ ...growth, max_retry_delay: 10 })).toBeLessThan(600);
    },
  ],
  enable_circuit_breaker: [
    'who keeps failing is left alone',
    async () => {
      expect((await ask({ enable_retry: false }, 99, 9)).asked).toBe(5);
      expect((await ask({ enable_retry: false, enable_circuit_breaker: false }, 99, 9)).asked).toBe(9);
    },
  ],
  circuit_breaker_threshold: [
    'after so many failures',
    async () => expect((await ask({ enable_retry: false, circuit_breaker_threshold: 2 }, 99, 9)).asked).toBe(2),
  ],
  circuit_breaker_timeout: [
    'for so long',
    async () => {
      const once = { circuit_breaker_threshold: 1, retry_delay: 1 };
      const soon = await ask({ ...once, circuit_breaker_timeout: 70 }, 1);
      expect(soon).toMatchObject({ outcome: 'done', asked: 2 });
      expect(soon.ms).toBeGreaterThanOrEqual(69);
      expect(await ask({ ...once, circuit_breaker_timeout: '1h' }, 1)).toMatchObject({ asked: 1 });
    },
  ],
};
