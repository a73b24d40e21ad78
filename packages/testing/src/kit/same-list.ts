import assert from 'node:assert/strict';

/** Like `deepEqual` for long lists of primitives. Its diff of two such lists can take gigabytes. */
export function assertSameList<T>(actual: readonly T[], expected: readonly T[], what: string): void {
  const at = expected.findIndex((item, i) => item !== actual[i]);
  assert.ok(at === -1, `${what}: item ${at} is ${actual[at]}, and not ${expected[at]}`);
  assert.equal(actual.length, expected.length, `${what}: there are ${actual.length} items, and not ${expected.length}`);
}
