import { expect, it } from 'vitest';
import { growthOf } from '../../bench/suites/soak.mjs';

function soakWith(member: number, bytes: readonly number[]) {
  return bytes.map((own, seconds) => ({
    seconds,
    operationsPerSecond: 1,
    residentBytes: [500, 500, 500].with(member, own),
  }));
}

it.each([0, 1, 2])('a leak of member %i alone is growth', (member) => {
  expect(growthOf(soakWith(member, [50, 100, 150, 200, 250]))).toBe(2.5);
});

it('caches that fill at the beginning are not', () => {
  expect(growthOf(soakWith(0, [50, 100, 100, 100, 100]))).toBe(1);
});
