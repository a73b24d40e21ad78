import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, until } from '../../../tooling/vitest/virtual-clock.ts';
import { campaign, cron, lock, queue, readWriteLock, semaphore } from '../src/index.ts';

describe('after a restore', () => {
  const day = { ttlMs: 86_400_000 };

  it('every lock and running job is free on every member, whatever its ttlMs, and other keys stay', async () => {
    await using cluster = await KvCluster.start();
    const kv = cluster.kv();
    await lock(kv.namespace('team/'), 'lock', day);
    await semaphore(kv, 'semaphore', { permits: 1, ...day });
    await readWriteLock(kv, 'both').write(day);
    await campaign(kv, 'election', day)[Symbol.asyncIterator]().next();
    const id = await queue(kv, 'jobs').push('mail');
    await queue(kv, 'jobs', { ackWithinMs: day.ttlMs }).take();
    const { id: lease } = await kv.grant(day);
    await kv.set(`data/etcd-lock/${BigInt(lease).toString(16)}`, '', { lease });
    await kv.set('data/leased', 1, { lease: (await kv.grant(day)).id });
    await kv.set('data/cached', 1, day);
    await cluster.restore(await cluster.backup());
    await after(1_000);
    for (const member of cluster.ids) {
      const keys = await Array.fromAsync(cluster.kv(member).scan({ prefix: '' }), ({ key }) => key);
      expect(keys.filter((key) => !key.includes('/queue/'))).toEqual(['data/cached', 'data/leased']);
    }
    expect((await queue(cluster.kv(), 'jobs').take({ timeoutMs: 5_000 })).id).toBe(id);
  });

  it('tokens and job ids keep growing, also when the same backup is restored twice', async () => {
    await using cluster = await KvCluster.start(['a']);
    const backup = await cluster.backup();
    const tokens = [];
    const ids = [];
    for (let round = 0; round < 3; round++, await cluster.restore(backup)) {
      for (let i = 0; i < 5; i++, await after(50)) {
        await using held = await lock(cluster.kv(), 'job');
        tokens.push(held.token);
        ids.push(Number(await queue(cluster.kv(), 'jobs').push(i)));
      }
    }
    for (const numbers of [tokens, ids]) expect(numbers).toEqual([...new Set(numbers)].sort((a, b) => a - b));
  });

  it("a lease id of the lost cluster does not name a new holder's lock", async () => {
    await using cluster = await KvCluster.start(['a']);
    const backup = await cluster.backup();
    const leases = [];
    for (let i = 0; i < 20; i++) leases.push((await cluster.kv().grant({ ttlMs: 60_000 })).id);
    await cluster.restore(backup);
    await using held = await lock(cluster.kv(), 'job');
    for (const id of leases) await cluster.kv().revoke(id);
    expect((await cluster.kv().txn({ if: [held.guard], then: [] })).ok).toBe(true);
  });

  it('an ack() for a delivery from before the restore fails, even if the new delivery has the same job id and attempt number', async () => {
    await using cluster = await KvCluster.start(['a']);
    const jobs = queue(cluster.followingKv(), 'jobs');
    await jobs.push('mail');
    const backup = await cluster.backup();
    const lost = await jobs.take();
    await cluster.restore(backup);
    const current = await jobs.take();
    expect(current.id).toEqual(lost.id);
    expect(current.attempt).toEqual(lost.attempt);
    expect(await lost.ack()).toBe(false);
    expect(await current.ack()).toBe(true);
  });

  it('cron discards a pending runNow() request from the backup, because it may have run before the restore', async () => {
    await using cluster = await KvCluster.start(['a']);
    const runs = [];
    const first = cron(cluster.kv(), 'job', '@yearly', () => {});
    await after(10);
    await first.stop();
    await first.runNow();
    await cluster.restore(await cluster.backup());
    await using job = cron(cluster.kv(), 'job', '@yearly', (run) => runs.push(run));
    await cluster.kv().revision();
    await after(600);
    expect((await job.status()).runRequested).toBe(false);
    expect(runs).toEqual([]);
  });

  it.each(['skip', 'once', 'all'])(
    'cron with missed: %s does not repeat the ticks that ran between the backup and the restore',
    { tags: ['variant'] },
    async (missed) => {
      await using cluster = await KvCluster.start(['a']);
      const tokens = [];
      const errors = [];
      const onError = (error) => errors.push(error.message);
      const start = () =>
        cron(cluster.kv(), 'job', '*/10 * * * * *', ({ token }) => tokens.push(token), { missed, onError });
      const first = start();
      await until(() => tokens.length === 1);
      const backup = await cluster.backup();
      await until(() => tokens.length === 4);
      await first.stop();
      await cluster.restore(backup);
      await using _ = start();
      await until(() => tokens.length === 6);
      expect(tokens.map((token) => (token - tokens[0]) / 10_000)).toEqual([0, 1, 2, 3, 4, 5]);
      expect(errors).toEqual(
        missed === 'skip' ? [] : [expect.stringContaining(`set _coordination/cron/job/tick to ${tokens[0]}`)],
      );
      if (missed !== 'all') return;
      await cluster.kv().set('_coordination/cron/job/tick', tokens[0]);
      await until(() => tokens.length > 6);
      expect(tokens[6]).toBe(tokens[1]);
    },
  );
});
