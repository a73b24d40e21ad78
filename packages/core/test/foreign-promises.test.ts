import { runInNewContext } from 'node:vm';
import { expect, it, vi } from 'vitest';
import { chainResult, translateErrors } from '../src/storage/maybe-promise.ts';
import { SerialQueue } from '../src/storage/serial-queue.ts';

// Under Jest, the promises of `node:fs` are of another realm.
const Foreign = runInNewContext('Promise');

it('a store waits for a promise of another realm', async () => {
  expect(await chainResult(Foreign.resolve(1), (value) => value + 1)).toBe(2);
  const failing = () => Foreign.reject('raw');
  await expect(translateErrors(failing, () => 'translated')).rejects.toBe('translated');
  const queue = new SerialQueue();
  const order = [];
  await Promise.all([queue.run(() => Foreign.resolve().then(() => order.push(1))), queue.run(() => order.push(2))]);
  expect(order).toEqual([1, 2]);
});

it('a store waits for a promise of a library that has replaced the global one', () => {
  class Replacement {
    then = vi.fn();
  }
  const pending = new Replacement();
  const next = vi.fn();
  vi.stubGlobal('Promise', Replacement);
  try {
    void chainResult(pending, next);
  } finally {
    vi.unstubAllGlobals();
  }
  expect(next).not.toHaveBeenCalled();
  expect(pending.then).toHaveBeenCalledWith(next);
});
