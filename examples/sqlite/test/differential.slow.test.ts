import { it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { compareWithPlainDatabase } from './differential.ts';

const seeds = Array.from({ length: rounds(60) }, (_, n) => 100 + n);
it.each(seeds)('has the rows of a plain database, with seed %i', (seed) => compareWithPlainDatabase(seed, 300));
