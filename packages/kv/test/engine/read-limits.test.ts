import { describe, expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { all, LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

const MiB = 1024 * 1024;

describe('the data returned by one read', () => {
  /** Each value takes 1 MiB as JSON. */
  async function withLargeValues(count) {
    const map = new LoneMap();
    await map.kv.limitHistory({ maxBytes: 100 * MiB });
    for (let i = 0; i < count; i++) await map.kv.set(`k${i}`, 'x'.repeat(MiB - 2));
    await map.kv.set('small', 1);
    return map;
  }

  it('is at most 8 MiB for a transaction', async () => {
    const { kv } = await withLargeValues(1);
    const then = [...Array(7).fill({ type: 'get', key: 'k0' }), { type: 'range', prefix: 'k' }];
    expect((await kv.txn({ then })).results).toHaveLength(8);
    await expect(kv.txn({ then: [...then, { type: 'get', key: 'small' }] })).rejects.toThrow('at most 8 MiB');
  });

  it('is at most 20,000 entries for a transaction', async () => {
    const { kv } = new LoneMap();
    await kv.txn({ then: times(100, (i) => set(`k${i}`)) });
    const then = Array(200).fill({ type: 'range' });
    expect((await kv.txn({ then })).results).toHaveLength(200);
    await expect(kv.txn({ then: [...then, { type: 'range', limit: 1 }] })).rejects.toThrow('20000 entries');
  });

  it('is split into several range pages or watch batches if the values are large', async () => {
    const map = await withLargeValues(6);
    expect((await map.kv.range()).next).toBe('k2');
    expect(map.batchesFrom(0).map(({ events }) => events.length)).toEqual(Array(7).fill(1));
  });

  it('is split into watch batches only between transactions, and a batch reports the last revision that it covers', async () => {
    const map = new LoneMap();
    for (let i = 0; i < 12; i++) await map.kv.txn({ then: times(900, (key) => set(`k${key}`)) });
    const batches = map.batchesFrom(0);
    expect(batches.map(({ events }) => events.length)).toEqual(Array(4).fill(2_700));
    expect(batches[0].through).toBe(batches[0].events.at(-1).version);
    expect(map.batchesFrom(0, { key: 'k899' }).flatMap(({ events }) => events)).toHaveLength(12);
  });

  it('does not limit leases(), which lists more than 1,000 leases by fetching further pages', async () => {
    const { kv } = new LoneMap();
    for (const prefix of 'ab') await kv.txn({ then: times(501, (i) => set(prefix + i, 1, { ttlMs: 5 })) });
    expect((await all(kv.leases())).length).toBe(1_002);
  });
});

it('by default the history has a million changes and 64 MiB', async () => {
  expect(await new LoneMap().kv.history()).toEqual({
    oldestRevision: 0,
    changes: 0,
    maxChanges: 1_000_000,
    maxBytes: 64 * MiB,
  });
});
