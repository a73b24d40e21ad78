import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

it('interfaces and bytes compile with the default types of the map, and typed clients stay strict', () => {
  expect(typeProblems(new URL('fixtures/value-types.ts', import.meta.url))).toEqual([]);
}, 120_000);

it("a command's tx takes every condition and every writing step of the map, with all their fields", () => {
  expect(typeProblems(new URL('fixtures/step-types.ts', import.meta.url))).toEqual([]);
}, 120_000);
