import { Backoff } from '@raft/base/helpers';
import { expect, it } from 'vitest';

function startingAt(start) {
  let now = start;
  const backoff = new Backoff({ now: () => now }, { firstMs: 100, maxMs: 500 });
  const fail = (afterMs = 0) => {
    now += afterMs;
    const delayMs = backoff.nextMs();
    now += delayMs;
    return delayMs;
  };
  return { backoff, fail };
}

it('the backoff doubles the delay up to its limit', () => {
  const { fail } = startingAt(0);
  expect(Array.from({ length: 5 }, () => fail())).toEqual([100, 200, 400, 500, 500]);
});

it('the backoff resets after a success, or after a time without failures', () => {
  const { backoff, fail } = startingAt(0);
  fail();
  expect(fail(500)).toBe(200);
  expect(fail(501)).toBe(100);
  backoff.reset();
  expect(fail()).toBe(100);
});

it('the backoff gives different delays to processes that fail in the same millisecond', () => {
  expect(startingAt(7.5).fail()).toBe(75);
  expect(startingAt(7.999).fail()).toBe(51);
});
