import { expect, it } from 'vitest';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { ApplyCall } from '../../../src/node/writes/apply-call.js';
import { ProposalQueue } from '../../../src/node/writes/proposal-queue.js';
import { after, clock } from '../support/clock.js';

const maxBatchDelayMs = 5;

function queueOf() {
  const seen = { wakes: 0 };
  const calls = new Calls(clock);
  const limits = { replicationBatchSize: 3, maxBatchDelayMs };
  const queue = new ProposalQueue<number>(calls, clock, limits, () => seen.wakes++);
  const add = (bytes: number): void => {
    const ignore = (): void => {};
    const call = new ApplyCall<number>(Buffer.alloc(bytes), '', undefined, true, () => true, ignore, ignore);
    calls.open(call, 1_000, undefined);
    queue.add(call);
  };
  return { queue, add, seen };
}

it('a command larger than a batch is sent alone, and does not hold up the others', () => {
  const { queue, add } = queueOf();
  for (const bytes of [60, 5, 5, 1]) add(bytes);
  const batches = [1, 2, 3].map(() => queue.take(1, true, 42).map(({ data }) => data.length));
  expect(batches).toEqual([[60], [5, 5], [1]]);
});

it('each batch is delayed until it is full or its first command has waited long enough', async () => {
  const { queue, add, seen } = queueOf();
  for (const round of [1, 2]) {
    add(1);
    expect(queue.gathers(clock.now())).toBe(true);
    await after(maxBatchDelayMs);
    expect([seen.wakes, queue.gathers(clock.now())]).toEqual([round, false]);
    queue.take(1, true, 42);
  }
  for (let i = 0; i < 3; i++) add(1);
  expect(queue.gathers(clock.now())).toBe(false);
});
