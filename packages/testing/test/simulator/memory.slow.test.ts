import { setImmediate as nextTurn } from 'node:timers/promises';
import { queryObjects } from 'node:v8';
import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { runSeed } from '../../src/simulator/run-seed.js';
import { SimulatedWorld } from '../../src/simulator/world.js';

it('finished seeds do not accumulate in memory', { timeout: 120_000 }, async () => {
  const plan = { only: ['boundary-crashes'], safetyMs: 60_000 };
  for (let seed = 1; seed <= 6; seed++) await runSeed(seed, { engine, plan });
  await nextTurn();
  // The compiler may still hold on to the last one.
  expect(queryObjects(SimulatedWorld, { format: 'count' })).toBeLessThanOrEqual(1);
});
