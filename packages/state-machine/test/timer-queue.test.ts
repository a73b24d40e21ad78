import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TimerQueue } from '../src/effects/timer-queue.ts';

it('the first timer is the earliest, and among those the one made first', () => {
  const change = fc.record({ id: fc.nat(30), at: fc.option(fc.nat(10)) });
  const property = fc.property(fc.array(change, { size: 'large' }), (changes) => {
    const queue = new TimerQueue();
    const pending = new Map();
    for (const [order, { id, at }] of changes.entries()) {
      pending.delete(id);
      if (at === null) queue.delete(id);
      else {
        queue.set(id, { at, order });
        pending.set(id, at);
      }
    }
    for (const [id] of [...pending].sort((a, b) => a[1] - b[1])) {
      expect(queue.first.id).toBe(id);
      queue.delete(id);
    }
    expect(queue.first).toBeUndefined();
  });
  return fc.assert(property);
});
