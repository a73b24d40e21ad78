import * as engine from '@raft/core';
import * as wire from '@raft/wire';
import { expect, it } from 'vitest';
import { runFormation } from '../../src/simulator/index.js';

/** A small part of `npm run verify -- discovery`. */
it('six nodes with an unreliable registry bootstrap one cluster, in eight seeds', async () => {
  let crashes = 0;
  for (let seed = 9_001; seed <= 9_008; seed++) {
    const result = await runFormation(seed, { engine, wire });
    expect({ seed, violation: result.violation }).toEqual({ seed, violation: null });
    crashes += result.crashes;
  }
  expect(crashes).toBeGreaterThan(50);
}, 120_000);
