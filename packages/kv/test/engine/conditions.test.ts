import { describe, expect, it } from 'vitest';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { jsonEqual } from '../../src/json.js';

describe('a condition', () => {
  /** Whether each operator holds when the stored value is less than, equal to, and greater than the operand. */
  it.each([
    [undefined, [false, true, false]],
    ['=', [false, true, false]],
    ['!=', [true, false, true]],
    ['<', [true, false, false]],
    ['<=', [true, true, false]],
    ['>', [false, false, true]],
    ['>=', [false, true, true]],
  ])('compares numbers, strings, versions and counts with %s', async (op, expected) => {
    const { kv } = new LoneMap();
    const { index } = await kv.txn({
      then: [set('n', 9), set('s/1', 'b'), set('s/2'), set('b', Buffer.of(1)), set('t', '9')],
    });
    const holds = async (condition) => (await kv.txn({ if: [{ ...condition, op }] })).ok;
    for (const conditions of [
      [10, 9, 8].map((value) => ({ key: 'n', value })),
      ['c', 'b', 'a'].map((value) => ({ key: 's/1', value })),
      [index + 1, index, index - 1].map((version) => ({ key: 'n', version })),
      [3, 2, 1].map((count) => ({ prefix: 's/', count })),
    ]) {
      expect(await Promise.all(conditions.map(holds)), JSON.stringify(conditions)).toEqual(expected);
    }
    // Values of different types are unequal, and have no order.
    const mixed = [
      ['n', '9'],
      ['t', 9],
      ['s/1', 0],
      ['s/2', '1'],
      ['b', 'AQ=='],
      ['b', 0],
      ['absent', 0],
      ['absent', ''],
    ];
    for (const [key, value] of mixed) expect(await holds({ key, value }), key).toBe(op === '!=');
  });

  it('that is false fails the transaction, even if another condition is true', async () => {
    const { kv } = new LoneMap();
    const [yes, no] = [false, true].map((exists) => ({ key: 'k', exists }));
    const outcomes = await Promise.all([[yes, no], [no, yes], [yes, yes], []].map((list) => kv.txn({ if: list })));
    expect(outcomes.map(({ ok }) => ok)).toEqual([false, false, true, true]);
  });

  it('tells all JSON values apart', () => {
    const text =
      '[null,0,1,"","0",false,[],{},[0],[0,0],[0,1],[1,0],{"0":0},{"length":0},{"a":0},{"b":0},{"a":0,"b":0},{"a":0,"b":1},{"__proto__":{}},{"a":{}}]';
    const these = JSON.parse(text);
    const those = JSON.parse(text);
    const equal = these.map((a) => those.flatMap((b, i) => (jsonEqual(a, b) ? [i] : [])));
    expect(equal).toEqual(these.map((_, i) => [i]));
  });
});

it.each([true, false])('a condition finds the value %s', async (value) => {
  const { kv } = new LoneMap();
  await kv.set('k', value);
  expect((await kv.txn({ if: [{ key: 'k', value }] })).ok).toBe(true);
});
