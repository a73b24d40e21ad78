import { expect, it } from 'vitest';
import { heapSizeOf } from '../../src/index.js';

it('the estimate of parsed JSON counts the gaps below a key that is an integer, up to those of a hash table', () => {
  const extraOf = (key: string) => heapSizeOf({ [key]: 0 }) - heapSizeOf({ ['k'.repeat(key.length)]: 0 });
  expect(['0', '34', '4000000000', '1st'].map(extraOf)).toEqual([8, 280, 288, 0]);
});
