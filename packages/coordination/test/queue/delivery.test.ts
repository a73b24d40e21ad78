import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';
import { alone } from '../support/calendar.ts';
import { failure, outcomeOf } from '../support/helpers.ts';

describe('a queue', () => {
  it('keeps only the record of an acknowledged job, and does not deliver the job again to a slow worker', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const slow = cluster.kv();
    slow.txn = (...args) => after(10).then(() => kv.txn(...args));
    const id = await queue(kv, 'it').push(1);
    const late = outcomeOf(queue(slow, 'it').take({ timeoutMs: 100 }));
    await after(5);
    expect(await (await queue(kv, 'it').take()).ack()).toBe(true);
    await queue(kv, 'it').removeAll('completed');
    expect(id).toEqual(expect.stringMatching(/^\d+$/));
    expect(await late).toMatchObject({ code: 'RAFT_TIMEOUT', retryable: true });
    expect(await kv.count()).toBe(0);
  });

  it("delivers a job to a second take() call of the same process if the first call's request fails", async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const jobs = queue(kv, 'it');
    await jobs.push(1);
    vi.spyOn(kv, 'txn').mockImplementationOnce(() => after(10).then(() => Promise.reject(failure('RAFT_FORBIDDEN'))));
    const takes = await Promise.all([jobs.take(), jobs.take({ timeoutMs: 100 })].map(outcomeOf));
    expect(takes).toMatchObject([{ code: 'RAFT_FORBIDDEN' }, { value: 1, attempt: 1 }]);
  });

  it('delivers a new job to a waiting take() call when the push coincides with the extend() of another job', async () => {
    await using cluster = await alone();
    const jobs = queue(cluster.kv(), 'it');
    await jobs.push(1);
    const first = await jobs.take();
    const second = jobs.take({ timeoutMs: 1_000 });
    await after(10);
    await Promise.all([first.extend(), jobs.push(2)]);
    expect((await second).value).toBe(2);
  });

  it('needs one transaction per delivery, and redelivers a job after the delayMs given to nack()', async () => {
    await using cluster = await alone();
    const kv = cluster.kv();
    const jobs = queue(kv, 'it');
    for (const value of [0, 1, 2]) await jobs.push(value);
    const txn = vi.spyOn(kv, 'txn');
    const taken = [await jobs.take(), ...(await Promise.all([jobs.take(), jobs.take()]))];
    expect(taken.map(({ value }) => value)).toEqual([0, 1, 2]);
    expect(txn.mock.calls).toHaveLength(3);
    const start = clock.now();
    await taken[1].nack({ delayMs: 700 });
    expect(await taken[1].extend()).toBe(false);
    expect(await taken[1].nack()).toBe(false);
    expect((await jobs.take()).value).toBe(1);
    expect(Math.round((clock.now() - start) / 10)).toBe(70);
  });
});

it('each delivery of a queue has the ackWithinMs of the worker that took it', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [slow, quick] = [5_000, 100].map((ackWithinMs) => queue(cluster.kv(), 'mail', { ackWithinMs }));
  await quick.push(1);
  const job = await slow.take();
  await expect(quick.take({ timeoutMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  await job.nack();
  await quick.take();
  expect((await slow.take({ timeoutMs: 1_000 })).attempt).toBe(3);
});
