import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { KvClient } from '../../src/index.ts';
import { clientOf, sharedMap } from '../support/users.ts';

/** A full map with the lowest limits, 300 keys under `p/`, and a neighbour on each side. */
async function filled({ namespace = '', suffix = '', value = 1, ttlMs } = {}) {
  const cluster = await KvCluster.start(['a']);
  const kv = namespace === '' ? cluster.kv() : cluster.kv().namespace(namespace);
  const keys = ['p', ...Array.from({ length: 300 }, (_, i) => `p/${100 + i}${suffix}`), 'p0'];
  await kv.setMany(
    keys.map((key) => ({ key, value })),
    { ttlMs },
  );
  await kv.setLimits({ maxKeysVisited: 100, maxBytesTouched: 64 * 1024, quotaBytes: 1 });
  return { kv, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

describe('deleteAll', () => {
  it.each([
    ['small keys', {}],
    ['keys with a TTL', { ttlMs: 3_600_000 }],
    ['long keys', { suffix: 'é'.repeat(2_000) }],
    ['large values', { value: 'x'.repeat(40_000) }],
    ['keys in a namespace', { namespace: 'team/' }],
  ])('deletes more %s than one command may, and reports its progress', async (_, content) => {
    await using map = await filled(content);
    const onProgress = vi.fn();
    await expect(map.kv.deleteRange({ prefix: 'p/' })).rejects.toMatchObject({ code: 'RAFT_LIMIT_EXCEEDED' });
    const result = await map.kv.deleteAll({ prefix: 'p/' }, { onProgress });
    expect(result.deleted).toBe(300);
    expect(onProgress).toHaveBeenLastCalledWith(result);
    expect(await map.kv.count()).toBe(2);
  });

  it('works for a user who is confined to the prefix', async () => {
    const map = await sharedMap();
    const kv = clientOf(map, 'a').namespace('a/');
    await kv.setMany(Array.from({ length: 300 }, (_, value) => ({ key: String(value), value })));
    await new KvClient(map).setLimits({ maxKeysVisited: 100 });
    expect(await kv.deleteAll({ prefix: '' })).toMatchObject({ deleted: 300 });
  });

  it('includes start and excludes end', async () => {
    await using map = await filled();
    await map.kv.deleteAll({ start: 'p/101', end: 'p/399' });
    const { entries } = await map.kv.range();
    expect(entries.map(({ key }) => key)).toEqual(['p', 'p/100', 'p/399', 'p0']);
  });

  it('uses one command for a range that fits', async () => {
    await using map = await filled();
    const onProgress = vi.fn();
    await map.kv.deleteAll({ prefix: 'p/10' }, { onProgress });
    expect(onProgress.mock.calls).toMatchObject([[{ deleted: 10 }]]);
  });

  it.each([
    [1_000, [1_000]],
    [1_200, [500, 1_000, 1_200]],
  ])(
    'deletes %i keys in one command if maxKeysVisited allows it, and otherwise 500 at a time',
    async (length, progress) => {
      const kv = new KvClient(await sharedMap());
      await kv.setMany(Array.from({ length }, (_, value) => ({ key: `p/${value}`, value })));
      await kv.setLimits({ maxKeysVisited: 2_300 });
      const seen = [];
      await kv.deleteAll({ prefix: 'p/' }, { onProgress: ({ deleted }) => seen.push(deleted) });
      expect(seen).toEqual(progress);
    },
  );

  it('stops at its signal, and a second call deletes the rest', async () => {
    await using map = await filled();
    const stop = new AbortController();
    const onProgress = vi.fn(() => stop.abort());
    await expect(map.kv.deleteAll({ prefix: 'p/' }, { signal: stop.signal, onProgress })).rejects.toThrow();
    const { deleted } = await map.kv.deleteAll({ prefix: 'p/' });
    expect(onProgress.mock.calls).toMatchObject([[{ deleted: 300 - deleted }]]);
  });

  it.each([[undefined], ['p/'], [{}], [{ prefix: undefined }], [{ prefix: null }], [{ prefix: 'p/', limit: 1 }]])(
    'rejects the range %o, and deletes nothing',
    async (keys) => {
      await using map = await filled({ namespace: 'team/' });
      await expect(map.kv.deleteAll(keys)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
      expect(await map.kv.count()).toBe(302);
    },
  );
});

it('scan reads smaller pages if a full one exceeds maxBytesTouched', async () => {
  await using map = await filled({ value: 'x'.repeat(5_000) });
  const keys = [];
  for await (const { key } of map.kv.scan({ prefix: 'p/' })) keys.push(key);
  expect(keys).toEqual(Array.from({ length: 300 }, (_, i) => `p/${100 + i}`));
});

it('setMany sends 100,001 entries in several batches, so that fewer than 100,000 are pending, and returns the results in order', async () => {
  let pending = 0;
  let mostPending = 0;
  const applyMany = async (commands) => {
    pending += commands.length;
    mostPending = Math.max(mostPending, pending);
    await undefined;
    pending -= commands.length;
    return commands.map(({ value: index }) => ({ status: 'fulfilled', value: { value: { ok: true }, index } }));
  };
  const entries = Array.from({ length: 100_001 }, (_, value) => ({ key: 'k', value }));
  const outcomes = await new KvClient({ applyMany }).setMany(entries);
  expect(mostPending).toBeLessThan(100_000);
  expect(outcomes.filter(({ value }, i) => value.index === i).length).toBe(entries.length);
});

it('setMany of 100,001 entries sends what their object held at the call, also in its later batches', async () => {
  const sent = new Set();
  const applyMany = async (commands) => {
    for (const { value } of commands) sent.add(value.state);
    return commands.map(() => ({ status: 'fulfilled', value: { value: { ok: true }, index: 1 } }));
  };
  const value = { state: 'original' };
  const written = new KvClient({ applyMany }).setMany(Array.from({ length: 100_001 }, () => ({ key: 'k', value })));
  value.state = 'changed';
  await written;
  expect([...sent]).toEqual(['original']);
});
