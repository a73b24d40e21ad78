import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

it("a program's own AdminServer needs no asyncDispose, and `await using` takes the result of adminServer()", () => {
  expect(typeProblems(new URL('types.ts', import.meta.url))).toEqual([]);
});
