import { expect, it } from 'vitest';
import type { HealthLevel } from '../../../src/index.js';
import { HealthTracker } from '../../../src/node/health/tracker.js';

const thresholds = { unhealthyThreshold: 3, healthyThreshold: 2 };

function statuses(rounds: readonly HealthLevel[]): HealthLevel[] {
  const tracker = new HealthTracker();
  return rounds.map((worst) => {
    tracker.round(worst, thresholds);
    return tracker.status;
  });
}

it('a node is unhealthy after three failures in a row, and healthy again after two successes', () => {
  const [up, down, half] = ['healthy', 'unhealthy', 'degraded'] as const;
  expect(statuses([up, down, down, up])).toEqual([up, half, half, up]);
  expect(statuses([down, down, down, up, down, up, up])).toEqual([half, half, down, down, down, down, up]);
  expect(statuses([down, down, down, half, half])).toEqual([half, half, down, down, half]);
  expect(statuses([half, up])).toEqual([half, up]);
});
