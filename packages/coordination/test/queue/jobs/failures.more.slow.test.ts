import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../../tooling/vitest/kv-cluster.ts';
import { after, until } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, mortalKv, quiet, times } from '../../support/queues.ts';

describe('a job that crashes its process', () => {
  it('becomes a dead letter, while the other jobs of that process do not, in any queue', async () => {
    await using one = await alone();
    const other = queue(one.kv, 'other');
    await one.jobs.pushMany(times(12, (i) => i === 3));
    await other.pushMany(times(3, () => false));
    let current;
    const start = () => {
      current = mortalKv(one);
      const handler = async ({ value: crashes }) => {
        await after(crashes ? 50 : 300);
        if (!crashes) return;
        current.kill();
        start();
      };
      for (const name of ['q', 'other'])
        queue(current.kv, name, { ackWithinMs: 1_000 }).work(handler, { concurrency: 10, ...quiet });
    };
    start();
    await after(20_000);
    current.kill();
    expect((await one.jobs.list('dead')).jobs).toMatchObject([{ value: true, stalls: 5, failures: 0 }]);
    expect(await one.jobs.counts()).toMatchObject({ completed: 11 });
    expect(await other.counts()).toMatchObject({ completed: 3 });
  });
});

describe('a job is not penalized', () => {
  it('in an outage that is longer than its claim', async () => {
    await using cluster = await KvCluster.start();
    const jobs = queue(cluster.kv('a'), 'q', { attempts: 1, ackWithinMs: 4_000 });
    await using _ = jobs.work((job) => after(20_000).then(() => job.signal.aborted), quiet);
    const id = await jobs.push(1);
    await after(100);
    await Promise.all(['b', 'c'].map((member) => cluster.crash(member)));
    await after(6_000);
    await cluster.start('b');
    expect(await jobs.finished(id)).toBe(true);
  });

  it('if the map is full when its acknowledgement pushes further jobs: all of those jobs still run', async () => {
    await using one = await alone({ attempts: 1 });
    const receipts = queue(one.kv, 'receipts');
    await one.jobs.pushMany(times(100, (i) => i));
    const { bytes } = await one.kv.usage();
    await one.kv.setLimits({ quotaBytes: bytes });
    const then = times(3, (i) => receipts.pushStep(i));
    await using _orders = one.jobs.work((job) => job.ack({ then }), { concurrency: 20, ...quiet });
    await after(500);
    expect((await one.kv.usage()).bytes).toBeLessThan(bytes + 300_000);
    let sent = 0;
    await using _receipts = receipts.work(() => void sent++, { concurrency: 20 });
    await until(() => sent === 300);
    expect(await one.jobs.status()).toMatchObject({ dead: 0, failures: 0 });
  });
});
