import { expect, it } from 'vitest';
import { alone, times } from '../support/queues.ts';

const lowest = { maxKeysVisited: 100, maxBytesTouched: 64 * 1024 };

it('a pushMany that is small enough to be atomic is rejected, not split, if it exceeds a limit', async () => {
  await using one = await alone();
  await one.kv.setLimits(lowest);
  await expect(one.jobs.pushMany(times(500, String))).rejects.toMatchObject({ code: 'RAFT_LIMIT_EXCEEDED' });
  expect(await one.jobs.size()).toBe(0);
});

it.each([
  ['pushMany', [Array(1_001).fill(1)]],
  ['retryAll', []],
  ['removeAll', ['dead']],
])('%s rejects a session sequence number, because it can need several writes', async (method, args) => {
  await using one = await alone();
  const session = { id: 'request-7', sequence: 1 };
  await expect(one.jobs[method](...args, { session })).rejects.toThrow('no sequence number');
});
