import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

it("each adapter fits its framework's types, also over HTTP/2", () => {
  expect(typeProblems(new URL('types.ts', import.meta.url))).toEqual([]);
});
