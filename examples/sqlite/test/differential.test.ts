// @module-tag variant

import { it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { compareWithPlainDatabase } from './differential.ts';

it.each([1, 2, 3])('has the rows of a plain database, with seed %i', (seed) => compareWithPlainDatabase(seed, 200));

const seeds = Array.from({ length: rounds(60) }, (_, n) => 100 + n);
it.each(seeds)('has the rows of a plain database, with seed %i', (seed) => compareWithPlainDatabase(seed, 300));
