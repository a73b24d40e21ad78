import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';

async function leaseIds(kv) {
  const ids = [];
  for await (const { id } of kv.leases()) ids.push(id);
  return ids;
}

describe('a lease', () => {
  it('deletes its keys together, on time, in an idle cluster', async () => {
    await using cluster = await KvCluster.start();
    const kv = cluster.kv('b');
    const lease = await kv.grant({ ttlMs: 1_000 });
    await kv.set('y', 1, { lease: lease.id });
    await kv.cas('x', { version: 0 }, 1, { lease: lease.id });
    await after(700);
    expect(await kv.timeToLive(lease.id)).toEqual({ id: lease.id, ttlMs: 1_000, remainingMs: 300, keys: 2 });
    const renewedAt = clock.now();
    await lease.keepAlive();
    const [x, y] = await take(kv.watch({ prefix: '' }), 2);
    expect(clock.now() - renewedAt).toBeGreaterThanOrEqual(1_000);
    expect(clock.now() - renewedAt).toBeLessThan(1_010);
    expect(x.key).toBe('x');
    expect(y).toEqual({ type: 'delete', key: 'y', version: x.version });
    await expect(lease.keepAlive()).rejects.toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
    await expect(kv.set('z', 1, { lease: lease.id })).rejects.toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
    expect(await kv.timeToLive(lease.id)).toBeNull();
    expect(await kv.revoke(lease.id)).toEqual({ existed: false, deleted: 0 });
  });

  it('is late by no more than the election when the leader fails, and survives a snapshot', async () => {
    await using cluster = await KvCluster.start();
    const [restarted, other] = cluster.followers;
    const setAt = clock.now();
    await cluster.kv(restarted).set('k', 1, { ttlMs: 5_000 });
    await cluster.nodes.get(restarted).snapshot();
    await cluster.crash(restarted);
    await cluster.start(restarted);
    await after(4_000);
    await cluster.crash(cluster.leader);
    const watches = [restarted, other].map((id) => take(cluster.kv(id).watch({ key: 'k' }), 1));
    expect(await Promise.all(watches)).toMatchObject([[{ type: 'delete' }], [{ type: 'delete' }]]);
    expect(clock.now() - setAt).toBeGreaterThanOrEqual(5_000);
    expect(clock.now() - setAt).toBeLessThan(6_500);
  });

  it('no longer deletes a key that was overwritten without it, and a lease created by ttlMs ends when its key is overwritten or deleted', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const lease = await kv.grant({ ttlMs: 60_000 });
    await kv.set('leased', 1, { lease: lease.id });
    for (const key of ['kept', 'deleted', 'extended']) await kv.set(key, 1, { ttlMs: 100 });
    await Promise.all([kv.set('leased', 2), kv.set('kept', 2), kv.delete('deleted')]);
    await kv.set('extended', 2, { ttlMs: 60_000 });
    await lease.revoke();
    expect(await leaseIds(kv)).toEqual([(await kv.get('extended')).lease]);
    await after(500);
    expect(await kv.count()).toBe(3);
  });

  it('stays with a counter that is incremented', async () => {
    await using cluster = await KvCluster.start(['a']);
    const add = async () =>
      (await cluster.kv().txn({ then: [{ type: 'increment', key: 'n', ttlMs: 100 }] })).results[0].value;
    const values = [];
    for (let i = 0; i < 3; i++) values.push(await add(), await after(60));
    expect(values.filter(Boolean)).toEqual([1, 2, 1]);
  });

  it('expires on time among thousands of other leases', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    for (const round of [0, 1, 2]) {
      const then = Array.from({ length: 900 }, (_, i) => ({
        type: 'set',
        key: `${round}/${i}`,
        value: 1,
        ttlMs: 100 + round,
      }));
      await kv.txn({ then });
    }
    expect(await leaseIds(kv)).toHaveLength(2_700);
    await after(110);
    expect(await kv.count()).toBe(0);
    expect(await leaseIds(kv)).toEqual([]);
  });
});

describe('a lease that renews itself', () => {
  it('outlasts a change of leader, until it is revoked', async () => {
    await using cluster = await KvCluster.start();
    const kv = cluster.kv(cluster.followers[0]);
    const lease = await kv.grant({ ttlMs: 2_000, renew: true });
    await kv.set('k', 1, { lease: lease.id });
    await cluster.crash(cluster.leader);
    await after(5_000);
    expect(lease.signal.aborted).toBe(false);
    expect(await kv.count()).toBe(1);
    await lease[Symbol.asyncDispose]();
    expect(lease.signal.reason.code).toBe('RAFT_LEASE_EXPIRED');
    expect(await kv.count()).toBe(0);
  });

  it("aborts its signal on a partitioned node before other nodes see the lease's keys deleted", async () => {
    await using cluster = await KvCluster.start();
    const [holder, other] = cluster.followers;
    const lease = await cluster.kv(holder).grant({ ttlMs: 1_000, renew: true });
    const { index } = await cluster.kv(holder).set('k', 1, { lease: lease.id });
    await after(600);
    cluster.network.isolate(holder);
    await take(cluster.kv(other).watch({ key: 'k', from: index + 1 }), 1);
    expect(lease.signal.reason.message).toContain('was not renewed within 1000 ms');
  });

  it.each([
    ['another client revokes it', (cluster, id) => cluster.kv().revoke(id)],
    ['its node stops', (cluster) => cluster.crash('a')],
  ])('aborts its signal at the next renewal when %s', async (_, end) => {
    await using cluster = await KvCluster.start(['a']);
    const lease = await cluster.kv().grant({ ttlMs: 1_000, renew: true });
    await Promise.all([once(lease.signal, 'abort'), end(cluster, lease.id)]);
    expect(lease.signal.reason.message).toContain('cannot be renewed');
  });
});
