import { describe, expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { writeEtcd } from '../../src/etcd/index.ts';
import { limitedTo, put, range, txn } from '../support/requests.ts';

describe('the limits', () => {
  it('allow a lease renewal and an overwrite of equal size when the quota and its reserve are used up', async () => {
    const { kv } = new LoneMap();
    for (const name of 'ab') await kv.set(`_coordination/lock/${name}`, 'x'.repeat(600_000));
    const lease = await kv.grant({ ttlMs: 1_000 });
    await kv.set('k', 1);
    await kv.setLimits({ quotaBytes: 5_000 });
    await lease.keepAlive();
    await kv.set('k', 2);
    await expect(kv.grant({ ttlMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
  });

  it('count no bytes and no lease as used after a key with a ttlMs is deleted', async () => {
    const { kv } = new LoneMap();
    await kv.set('k', 1, { ttlMs: 1_000 });
    await kv.delete('k');
    expect(await kv.usage()).toMatchObject({ leases: 0, bytes: 0 });
  });

  it('end a page of leases at a thousand', async () => {
    const { kv, machine } = new LoneMap();
    for (const _ of times(1_001, String)) await kv.grant({ ttlMs: 1_000 });
    expect(machine.query({ type: 'leases' })).toHaveLength(1_000);
  });

  it('are stated in the error of a command that exceeds them', async () => {
    const { kv } = await limitedTo({ maxKeysVisited: 100, maxBytesTouched: 70_000 });
    await kv.set('k', 'x'.repeat(50_000));
    const gets = (count, key) => kv.txn({ then: times(count, () => ({ type: 'get', key })) });
    await expect(gets(101, 'absent')).rejects.toThrow('visit more than 100 keys');
    await expect(gets(3, 'k')).rejects.toThrow('return more than 70000 bytes');
  });

  it('are not exceeded by comparing a long string, or by a range that skips long ASCII keys', async () => {
    const map = await limitedTo({ maxBytesTouched: 70_000 });
    await map.kv.txn({ then: [set('doc', ['x'.repeat(5_000)]), ...times(90, (i) => set(`k${i}`.padEnd(1_000)))] });
    expect((await map.kv.txn({ if: times(4, () => ({ key: 'doc', op: '!=', value: [] })) })).ok).toBe(true);
    expect((await writeEtcd(map, txn([put('x'), range({ minModified: 1e9 })]))).succeeded).toBe(true);
  });

  it("keep a configured historyMaxChanges when the application version changes but the map's own version does not", async () => {
    const map = await limitedTo({ historyMaxChanges: 50_000 });
    map.upgrade();
    expect((await map.kv.history()).maxChanges).toBe(50_000);
  });

  it('defer further lease expiries to the next entry after 50,000 deleted keys, at application version 3', {
    tags: ['variant'],
  }, async () => {
    const map = new LoneMap({ version: 3 });
    const large = await map.kv.grant({ ttlMs: 10 });
    const small = await map.kv.grant({ ttlMs: 11 });
    for (let i = 0; i < 50; i++) {
      await map.kv.txn({ then: times(1_000, (j) => set(`${i}/${j}`, 1, { lease: large.id })) });
    }
    await map.kv.set('last', 1, { lease: small.id });
    for (const size of [1, 0]) {
      map.wakeAt(20);
      expect(map.machine.size).toBe(size);
    }
  });
});
