import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { planFor } from '../../src/simulator/draw-plan.js';
import { objects, runSeed } from '../../src/simulator/run-seed.js';

it.each([1, 1_234, 700_001])('25 seeds from %d have seven voters, nine voters, and many learners', (from) => {
  const plans = Array.from({ length: 25 }, (_, i) => planFor(from + i));
  expect(plans.map(({ nodes }) => nodes).filter((nodes) => nodes > 5)).toEqual([7, 9]);
  expect(plans.filter(({ learners }) => learners >= 8)).toHaveLength(1);
});

it('a given size replaces the learners too', () => {
  expect(planFor(20, { nodes: 7 })).toMatchObject({ nodes: 7, learners: 0 });
});

it('an application gets no large cluster by default', { tags: ['variant'] }, async () => {
  const { plan } = await runSeed(19, { engine, application: objects, plan: { only: [], safetyMs: 0 } });
  expect(plan.nodes).toBeLessThanOrEqual(5);
});

it(
  'all learners of a plan become members',
  { tags: ['variant'] },
  async () => {
    const options = { engine, trace: true, plan: { only: ['membership'], safetyMs: 30_000 } };
    const { plan, trace, violation } = await runSeed(20, options);
    const added = trace.flatMap((line) => /add (n\d+) as a learner: done/.exec(line)?.[1] ?? []);
    expect(violation).toBeNull();
    expect(new Set(added).size).toBeGreaterThanOrEqual(plan.learners);
  },
  60_000,
);
