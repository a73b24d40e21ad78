import { describe, expect, it } from 'vitest';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, drain, outcomeOf, times } from '../../support/queues.ts';

describe('push', () => {
  it('orders jobs by priority and then by age, and holds a delayed one back until it is due', async () => {
    await using one = await alone();
    const { jobs } = one;
    const start = clock.now();
    await jobs.push('late', { delayMs: 5_000, priority: 9 });
    await jobs.pushMany(['low', 'plain', 'high', 'plain too', 'highest'], {
      each: (_, i) => ({ priority: [-3, 0, 2, 0, 10][i] }),
    });
    expect(await jobs.counts()).toEqual({ waiting: 5, delayed: 1, active: 0, dead: 0, completed: 0 });
    expect(await jobs.size()).toBe(6);
    expect(await drain(jobs, 6)).toEqual(['highest', 'high', 'plain', 'plain too', 'low', 'late']);
    expect(Math.floor((clock.now() - start) / 100)).toBe(50);
    await after(300);
    expect(await jobs.removeAll('completed')).toBe(6);
    expect(await one.kv.count()).toBe(0);
  });

  it('splits many or large jobs into several writes, and names those that were added if one fails', async () => {
    await using one = await alone();
    const large = times(5, (i) => Buffer.alloc(300_000, i));
    expect(await one.jobs.pushMany(large)).toHaveLength(5);
    expect((await drain(one.jobs, 5)).every((value, i) => value.equals(large[i]))).toBe(true);
    await one.kv.setLimits({ quotaBytes: 1_250_000 });
    const error = await outcomeOf(one.jobs.pushMany(times(2_500, (i) => i)));
    expect(error.code).toBe('RAFT_QUOTA_EXCEEDED');
    expect(error.details.ids).toHaveLength(1_000);
    expect(await one.jobs.size()).toBe(1_000);
  });
});

describe('control', () => {
  it('limits the concurrency and the rate of all workers together', async () => {
    await using one = await alone();
    const starts = [];
    let [active, most] = [0, 0];
    const handler = async () => {
      starts.push(clock.now());
      most = Math.max(most, ++active);
      await after(100);
      active--;
    };
    await one.jobs.setLimits({ concurrency: 2 });
    await one.jobs.setLimits({ rate: { limit: 5, windowMs: 1_000 } });
    const workers = times(3, () => queue(one.cluster.kv(), 'q').work(handler, { concurrency: 4 }));
    await one.jobs.pushMany(times(30, (i) => i));
    await after(2_900);
    expect(most).toBe(2);
    expect(starts).toHaveLength(15);
    expect(Math.min(...starts.slice(5).map((at, i) => at - starts[i]))).toBeGreaterThanOrEqual(999);
    await one.jobs.setLimits({ concurrency: null, rate: null });
    await after(50);
    expect(most).toBe(12);
    await Promise.all(workers.map((worker) => worker.stop()));
  });
});
