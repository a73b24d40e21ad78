import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

it('interfaces and bytes compile with the default types of the map, and typed clients stay strict', () => {
  expect(typeProblems(new URL('fixtures/value-types.ts', import.meta.url))).toEqual([]);
}, 120_000);
