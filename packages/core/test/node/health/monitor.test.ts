import { Emitter } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { type HealthLevel, silentLogger, systemClock } from '../../../src/index.js';
import { HealthMonitor } from '../../../src/node/health/monitor.js';

const options = {
  clock: systemClock,
  logger: silentLogger,
  healthCheckIntervalMs: 0,
  healthCheckTimeoutMs: 10_000,
  unhealthyThreshold: 2,
  healthyThreshold: 2,
};

it('every change of a node’s health is an event, and names the checks that failed', async () => {
  const emitter = new Emitter('a', 'test', () => 0, silentLogger, { current: null });
  const monitor = new HealthMonitor(options, emitter);
  const seen: unknown[] = [];
  for (const type of ['health.healthy', 'health.degraded', 'health.unhealthy', 'health.recovering'] as const) {
    emitter.on(type, (event) => seen.push([event.type, event.data]));
  }
  let level: HealthLevel = 'healthy';
  const fine = { level: 'healthy', message: 'fine' } as const;
  monitor.start({ printer: () => ({ level, message: 'as told' }), lamp: () => fine });
  for (level of ['healthy', 'unhealthy', 'unhealthy', 'unhealthy', 'healthy', 'healthy'] as const) {
    await monitor.check();
  }
  expect(seen).toEqual([
    ['health.degraded', { failed: ['printer'] }],
    ['health.unhealthy', { failed: ['printer'] }],
    ['health.recovering', { passed: 1, required: 2 }],
    ['health.healthy', {}],
  ]);
  monitor.stop();
  level = 'unhealthy';
  await monitor.check();
  expect(monitor.results.status).toBe('healthy');
});
