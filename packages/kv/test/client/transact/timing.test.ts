import { expect, it } from 'vitest';
import { Contention } from '../../../src/client/transact/contention.ts';
import { Deadline } from '../../../src/client/transact/deadline.ts';

it('a process that keeps writing one key still pauses for other processes after thousands of commits', () => {
  const contention = new Contention();
  let lastPause = 0;
  for (let count = 1; count <= 10_000; count++) {
    contention.committed('k', count, (count - 1) * 10, count * 10);
    if (contention.gapMs('k', count * 10) > 0) lastPause = count;
  }
  expect(lastPause).toBeGreaterThan(5_000);
});

it.each([
  [50, 'job'],
  [200, 'transaction'],
])(
  'a transaction with a timeout of 100 ms, inside a job that times out at %i ms, fails with the timeout error of the %s',
  (at, owner) => {
    let now = 0;
    const outer = { at, error: () => new Error('job') };
    const deadline = new Deadline(
      { now: () => now },
      { timeoutMs: 100, outer, timeoutError: () => new Error('transaction') },
    );
    expect(deadline.isOver).toBe(false);
    now = Math.min(at, 100);
    expect(() => deadline.check()).toThrow(owner);
  },
);
