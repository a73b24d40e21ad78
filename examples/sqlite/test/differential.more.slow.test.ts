import { it } from 'vitest';
import { compareWithPlainDatabase } from './differential.ts';

it.each([1, 2, 3])('has the rows of a plain database, with seed %i', (seed) => compareWithPlainDatabase(seed, 200));
