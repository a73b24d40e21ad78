import { expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { alone, outcomeOf, quiet } from '../support/queues.ts';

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

it('under the lowest limits, a long queue is pushed, processed, retried and cleared', {
  tags: ['variant'],
}, async () => {
  await using one = await alone({ attempts: 1 });
  const { jobs, kv } = one;
  await kv.setLimits(lowest);
  const ids = await jobs.pushMany(times(1_001, (i) => i));
  expect(await jobs.get(ids[1_000])).toMatchObject({ value: 1_000 });
  const worker = jobs.work(() => Promise.reject('failed'), { concurrency: 200, ...quiet });
  while ((await jobs.size()) > 0) await after(100);
  await worker.stop();
  expect(await jobs.retryAll()).toBe(1_001);
  expect(await jobs.removeAll('waiting')).toBe(1_001);
});

it('150 take() calls that are aborted together are all removed from the idle workers, even under the lowest limits per command', {
  tags: ['variant'],
}, async () => {
  await using one = await alone();
  await one.kv.setLimits(lowest);
  const stop = new AbortController();
  const waiting = times(150, () => outcomeOf(one.jobs.take({ signal: stop.signal })));
  await after(100);
  stop.abort();
  await Promise.all(waiting);
  expect(await one.jobs.status()).toMatchObject({ idleWorkers: 0 });
});

it('pushMany counts the names of groups towards the size of a write', { tags: ['variant'] }, async () => {
  await using one = await alone();
  expect(await one.jobs.pushMany(Array(400).fill(1), { group: '€'.repeat(1_000) })).toHaveLength(400);
});
