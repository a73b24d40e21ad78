import { expect, it } from 'vitest';
import { Tombstones } from '../../src/sessions/tombstones.js';

it('remembers the last 50,000 sessions that have ended, also after serialization', () => {
  const ended = new Tombstones();
  for (let i = 0; i < 120_000; i++) ended.add(`s${i}`, i);
  for (const ids of [ended, new Tombstones(ended.generations)]) {
    expect([70_000, 99_999, 100_000, 119_999].map((i) => ids.highestOf(`s${i}`))).toEqual([
      70_000, 99_999, 100_000, 119_999,
    ]);
    expect(ids.highestOf('s0')).toBeUndefined();
  }
});

it.each([2 ** 24 + 1, 2 ** 32 + 1, 2 ** 48 - 1])(
  'an older tombstone keeps the sequence number %i exactly, so that a late retry of it is recognized',
  (highest) => {
    const ended = new Tombstones();
    ended.add('resumed', highest);
    ended.addGeneration(new Map());
    for (const ids of [ended, new Tombstones(ended.generations)]) expect(ids.highestOf('resumed')).toBe(highest);
  },
);

it('a capture keeps its tombstones and their order, whatever is deleted or added afterwards', () => {
  const generations = [Object.entries({ b: 2 ** 47, ab: 0, a: 1 }), Object.entries({ c: 3 })];
  const ended = new Tombstones(generations);
  const before = ended.generations;
  for (const id of ['a', 'c', 'unknown']) ended.delete(id);
  ended.add('d', 4);
  expect(['b', 'ab', 'a', 'c', 'd'].map((id) => ended.highestOf(id))).toEqual([2 ** 47, 0, undefined, undefined, 4]);
  expect(before.map((generation) => [...generation])).toEqual(generations);
  expect(ended.generations.map(Object.fromEntries)).toEqual([{ b: 2 ** 47, ab: 0 }, { d: 4 }]);
});
