import { expect, it } from 'vitest';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { bytesOfHandover, problemsOfSeed } from './many-permits.ts';

/** These tests count in virtual time, but take a minute of real time on a slow and busy machine. */
const patient = { timeout: 300_000 };

it.each([
  [1_000, 200],
  [2_500, 400],
])('with 1,000 permits and %i waiters, a handover reads at most %i kB', patient, async (waiters, kB) => {
  expect(await bytesOfHandover(1_000, waiters)).toBeLessThan(kB * 1_000);
});

const first = Number(process.env.RAFT_PERMIT_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: rounds(18) }, (_, i) => first + i);

it.each(seeds)('many permits are neither exceeded nor left unused: seed %i', patient, async (seed) => {
  expect(await problemsOfSeed(seed, 120)).toEqual([]);
});
