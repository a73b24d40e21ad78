import { expect, it } from 'vitest';
import { ApplyCost } from '../../../src/node/writes/work-limit/apply-cost.js';

function costAfter(...runs: (readonly [count: number, ms: number])[]) {
  const cost = new ApplyCost();
  for (const [count, ms] of runs) for (let i = 0; i < count; i++) cost.add(ms);
  return cost.ms;
}

it('the estimate follows within three commands when cheap commands become costly', () => {
  expect(costAfter([1_500, 0.1], [3, 50])).toBe(50);
});

it('the estimate remembers a rare costly command through the cheap ones that follow it', () => {
  expect(costAfter([1, 3_000], [499, 1])).toBeGreaterThan(6);
});
