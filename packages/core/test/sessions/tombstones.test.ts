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
