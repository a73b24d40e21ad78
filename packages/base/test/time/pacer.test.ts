import { setImmediate as nextTurn } from 'node:timers/promises';
import { Pacer } from '@raft/base/internal';
import { expect, it, vi } from 'vitest';

it('spreads slow tasks over event-loop iterations, in order, and passes on what they return or throw', async () => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const pacer = new Pacer();
  const started = [];
  const results = [1, 2, 3, 4, 5].map((n) =>
    pacer
      .start(() => {
        now += 3;
        started.push(n);
        if (n === 3) throw new Error('three');
        return Promise.resolve(n);
      })
      .catch(({ message }) => message),
  );
  expect(started).toEqual([1, 2]);
  await nextTurn();
  expect(started).toEqual([1, 2, 3, 4]);
  expect(await Promise.all(results)).toEqual([1, 2, 'three', 4, 5]);
});
