import { QueueGrowth } from '@raft/base/internal';
import { expect, it } from 'vitest';

const timeoutMs = 1_000;

it('a flood lasts until the queue is empty, and the next burst is no flood', () => {
  const growth = new QueueGrowth();
  /** A call that joins at `now`, and is still queued when its burst ends. */
  function burstAt(now: number) {
    const burst = growth.joined(now + timeoutMs, timeoutMs);
    growth.endTurn(now + timeoutMs / 2, false, 0);
    return burst;
  }
  const first = burstAt(0);
  growth.joined(1_600, timeoutMs);
  expect(growth.isFloodedSince(first, timeoutMs)).toBe(true);
  growth.served(2);
  expect(growth.isFloodedSince(first, timeoutMs)).toBe(true);

  growth.endTurn(2_000, true, 0);
  expect(growth.isFloodedSince(burstAt(5_000), timeoutMs)).toBe(false);
});
