import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

it('payloads and results are typed by the handlers', () => {
  expect(typeProblems(new URL('types.ts', import.meta.url))).toEqual([]);
});
