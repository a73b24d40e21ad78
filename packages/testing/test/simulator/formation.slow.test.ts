import * as engine from '@raft/core';
import * as wire from '@raft/wire';
import { expect, it } from 'vitest';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { runFormation } from '../../src/simulator/formation/run-formation.js';

const seeds = Number(process.env.RAFT_FORMATION_SEEDS ?? rounds(8));

it('six nodes with an unreliable registry bootstrap one cluster', { timeout: 60_000 * seeds }, async () => {
  let crashes = 0;
  let splits = 0;
  for (let seed = 9_001; seed <= 9_000 + seeds; seed++) {
    const result = await runFormation(seed, { engine, wire });
    expect({ seed, violation: result.violation }).toEqual({ seed, violation: null });
    crashes += result.crashes;
    splits += Number(result.wasSplit);
  }
  expect(crashes).toBeGreaterThan(6 * seeds);
  // A long run in which the nodes never disagree would prove little.
  expect(splits).toBeGreaterThanOrEqual(Math.floor(seeds / 50));
});
