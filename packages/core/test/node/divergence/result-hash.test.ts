import { expect, it } from 'vitest';
import { range } from '../../../../../tooling/vitest/lists.ts';
import { succeededOutcome } from '../../../src/disk/outcome-list.js';
import { outcomeOf } from '../../../src/node/divergence/result-hash.js';

class Day {
  constructor(
    readonly text,
    readonly cache?,
  ) {}

  toJSON() {
    return this.text;
  }
}

const recordOf = (names) => Object.fromEntries(names.map((name) => [`key${name}`, name]));

it.each([
  ['the order of properties', { a: 1, b: { c: 2, d: 3 } }, { b: { d: 3, c: 2 }, a: 1 }],
  ['the order of more properties than are hashed', recordOf(range(70_000)), recordOf(range(70_000).reverse())],
  ['properties that JSON leaves out', { a: 1, b: undefined, c() {} }, { a: 1 }],
  ['what toJSON hides', [new Day('Monday', { week: 1 })], [new Day('Monday')]],
  ['the text of a date', { at: new Date(0) }, { at: '1970-01-01T00:00:00.000Z' }],
  ['numbers that JSON changes', [-0, Number.NaN, undefined], [0, null, null]],
  ['the order of a Map', new Map(Object.entries({ a: 1, b: 2 })), new Map(Object.entries({ b: 2, a: 1 }))],
  ['the order of a Set', new Set('ab'), new Set('ba')],
  ['the class of bytes', Buffer.from([1, 2]), Uint8Array.of(1, 2)],
  ['a prototype', Object.assign(Object.create(null), { a: 1 }), { a: 1 }],
])('the hash of a result ignores %s', (_, one, other) => {
  expect(outcomeOf(one)).toBeLessThan(0);
  expect(outcomeOf(one)).toBe(outcomeOf(other));
});

it('the hash of a result tells apart what a caller can', () => {
  const long = 'x'.repeat(1_000);
  const results = [
    ...[null, true, false, 0, 1, 1.5, 2 ** 40, '', '1', 2n, 3n, `${long}a`, `${long}b`, [], {}, new Set()],
    ...[{ a: 1 }, { b: 1 }, { a: null }, { a: 1, b: 2 }, { a: 2, b: 1 }, { a: { b: 1 } }, { b: { a: 1 } }],
    ...[[1, 2], [2, 1], [[1], 2], range(5_000), range(5_000).with(4_999, 0), range(100_000), range(100_000).with(9, 0)],
    ...[new Set([1]), new Set([2]), new Map([[1, 2]]), new Map([[2, 1]]), Buffer.from('a'), Buffer.from('b')],
    ...[new Day('Monday'), new Day('Friday'), new Date(0), new Date(1)],
    ...['2030-01-01', '2030-01-02'].map((day) => Temporal.PlainDate.from(day)),
  ];
  expect(new Set(results.map(outcomeOf)).size).toBe(results.length);
});

it('the hash of a result ends at a cycle, reads no iterator, and survives a getter that throws', () => {
  const cycle = { id: 1 };
  Object.assign(cycle, { left: cycle, right: cycle });
  expect(outcomeOf(cycle)).toBeLessThan(0);
  const numbers = [1, 2].values();
  outcomeOf({ numbers });
  expect([...numbers]).toEqual([1, 2]);
  expect(outcomeOf(Object.defineProperty({}, 'a', { enumerable: true, get: () => null.a }))).toBe(succeededOutcome);
});
