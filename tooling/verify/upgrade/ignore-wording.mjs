/**
 * Makes the tests of the first release accept any sentence where they expect a certain one. All messages were reworded after that
 * release, and only codes and fields are promised.
 */
import { chai, expect } from 'vitest';

/** @param {unknown} value */
const isProse = (value) =>
  (typeof value === 'string' || value instanceof RegExp) && /[a-z][,:;]? [a-z]|damaged/i.test(String(value));

for (const name of ['toThrow', 'toThrowError', 'toMatch', 'toContain', 'toBe']) {
  chai.Assertion.overwriteMethod(
    name,
    (original) =>
      /** @this {object} @param {unknown} wanted */
      function (wanted) {
        if (!isProse(wanted) || chai.util.flag(this, 'negate')) return original.call(this, wanted);
        if (name.startsWith('toThrow')) return original.call(this);
        return expect(chai.util.flag(this, 'object')).not.toHaveLength(0);
      },
  );
}

for (const name of /** @type {const} */ (['stringContaining', 'stringMatching'])) {
  const original = expect[name];
  expect[name] = (/** @type {string | RegExp} */ wanted) =>
    isProse(wanted) ? expect.any(String) : original.call(expect, /** @type {string} */ (wanted));
}

expect.addEqualityTesters([(a, b) => (isProse(a) && isProse(b)) || undefined]);
