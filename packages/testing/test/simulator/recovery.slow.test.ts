import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { planFor } from '../../src/simulator/draw-plan.js';
import { runSeed } from '../../src/simulator/run-seed.js';

it.each([
  ['recovers a cluster from the storage of a survivor', ['recoveries'], 'recoveries'],
  ['restores a backup that was taken under load', ['backups', 'restores'], 'restores'],
] as const)('%s, and grows the new cluster', async (_, only, counter) => {
  const plan = { only: [...only, 'slow-queries'], nodes: 3, safetyMs: 15_000 };
  const { violation, coverage } = await runSeed(1, { engine, plan });
  expect(violation).toBeNull();
  expect(coverage).toMatchObject({ [counter]: 1, joinedAfterRecovery: 2 });
  expect(coverage.slowQueries).toBeGreaterThan(0);
});

it('combines membership changes with corrupt storage in some seeds', () => {
  const plans = Array.from({ length: 200 }, (_, seed) => planFor(seed).faults);
  const combined = plans.filter((faults) => faults.includes('membership') && faults.includes('damage'));
  expect(combined.length).toBeGreaterThan(10);
});
