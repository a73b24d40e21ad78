import { heapSizeOf } from '@raft/base/internal';
import { expect, it } from 'vitest';

it('the estimate of parsed JSON counts the gaps below a key that is an integer, up to those of a hash table', () => {
  const extraOf = (key: string) => heapSizeOf({ [key]: 0 }) - heapSizeOf({ ['k'.repeat(key.length)]: 0 });
  expect(['0', '34', '4000000000', '1st'].map(extraOf)).toEqual([8, 280, 288, 0]);
});

const withKeys = (keyOf) => Object.fromEntries(Array.from({ length: 1_000 }, (_, i) => [keyOf(i), true]));

it('a request or watch with many large ids as keys counts about as much as one with names', () => {
  expect(heapSizeOf(withKeys((i) => 1_000_000 + i)) / heapSizeOf(withKeys((i) => `u${100_000 + i}`))).toBeLessThan(
    1.01,
  );
});

it.each(['1e9', '4294967295', '0999999'])('the key %s, which is no index, does not hide the gaps of others', (key) => {
  const gaps = withKeys((i) => 15 * i);
  expect(heapSizeOf({ ...gaps, [key]: true })).toBeGreaterThan(heapSizeOf(gaps));
});
