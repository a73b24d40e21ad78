import { RaftError } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { KvClient } from '../../src/index.ts';

const bytes = Buffer.of(1);

/** The third argument is a lease that exists. */
const writes = {
  set: (kv, options) => kv.set('k', 1, options),
  'set with bytes': (kv, options) => kv.set('k', bytes, options),
  setMany: (kv, options) => kv.setMany([{ key: 'k', value: 1 }], options),
  'setMany with bytes': (kv, options) => kv.setMany([{ key: 'k', value: bytes }], options),
  cas: (kv, options) => kv.cas('k', { version: 0 }, 1, options),
  'cas with bytes': (kv, options) => kv.cas('k', { value: bytes }, 1, options),
  delete: (kv, options) => kv.delete('k', options),
  'delete with a version': (kv, options) => kv.delete('k', { ...options, expect: { version: 0 } }),
  'delete with bytes': (kv, options) => kv.delete('k', { ...options, expect: { value: bytes } }),
  deleteRange: (kv, options) => kv.deleteRange({ prefix: 'k' }, options),
  txn: (kv, options) => kv.txn({ then: [set('k')] }, options),
  grant: (kv, options) => kv.grant({ ...options, ttlMs: 5 }),
  keepAlive: (kv, options, lease) => kv.keepAlive(lease.id, options),
  revoke: (kv, options, lease) => kv.revoke(lease.id, options),
  timeToLive: (kv, options, lease) => kv.timeToLive(lease.id, options),
  "a lease's keepAlive": (_, options, lease) => lease.keepAlive(options),
  "a lease's revoke": (_, options, lease) => lease.revoke(options),
  limitHistory: (kv, options) => kv.limitHistory({ maxChanges: 9 }, options),
  setLimits: (kv, options) => kv.setLimits({ quotaBytes: 9 }, options),
  compact: (kv, options) => kv.compact(0, options),
};

it.each(Object.entries(writes))(
  '%s passes timeoutMs and signal on to the node, and is marked as urgent only if it renews a lease',
  async (name, write) => {
    const map = new LoneMap();
    const lease = await map.kv.grant({ ttlMs: 1_000 });
    const spy = vi.spyOn(map, name === 'setMany' ? 'applyMany' : 'apply');
    const options = { timeoutMs: 77, signal: new AbortController().signal };
    await write(map.kv, options, lease);
    expect(spy.mock.calls.map(([, given]) => given)).toMatchObject([options]);
    expect(spy.mock.calls[0][1].urgent === true).toBe(name.endsWith('keepAlive'));
  },
);

it.each([
  ['JSON', 1, 2],
  ['bytes', bytes, Buffer.of(2)],
])(
  'writes of %s return the version and whether the key existed, or the current entry if their condition fails',
  async (_, one, two) => {
    const map = new LoneMap();
    const { kv } = map;
    const done = (existed, version = map.index) => ({ ok: true, version, existed, index: map.index });
    const failed = (current) => ({ ok: false, current, index: map.index });
    expect(await kv.cas('k', { value: one }, two)).toStrictEqual(failed(null));
    expect(await kv.set('k', two)).toStrictEqual(done(false));
    expect(await kv.set('k', one)).toStrictEqual(done(true));
    const entry = { key: 'k', value: one, version: map.index };
    for (const wrong of [{ value: two }, { version: 0 }, { version: entry.version - 1 }]) {
      expect(await kv.cas('k', wrong, two)).toStrictEqual(failed(entry));
      expect(await kv.delete('k', { expect: wrong })).toStrictEqual(failed(entry));
    }
    expect(await kv.cas('k', { value: one }, two)).toStrictEqual(done(true));
    expect(await kv.delete('k', { expect: { value: two } })).toStrictEqual(done(true, 0));
    expect(await kv.delete('k')).toStrictEqual(done(false, 0));
    await kv.setMany([
      { key: 'a', value: 0 },
      { key: 'b', value: one },
    ]);
    const { results } = await kv.txn({
      if: [{ key: 'a', exists: false }],
      else: [{ type: 'range' }, { type: 'get', key: 'b' }, { type: 'delete', key: 'b' }, { type: 'delete', key: 'b' }],
    });
    expect(results).toMatchObject([
      { entries: [{ value: 0 }, { value: one }], next: null },
      { value: one },
      { existed: true },
      { existed: false },
    ]);
  },
);

it('setMany reports failures per entry, and rejects a session sequence number together with ttlMs', async () => {
  const map = new LoneMap();
  const entries = ['a', 'b'].map((key) => ({ key, value: 1 }));
  vi.spyOn(map, 'apply').mockRejectedValueOnce('full');
  expect(await map.kv.setMany(entries)).toMatchObject([{ reason: 'full' }, { value: { ok: true } }]);
  const session = { id: 's', sequence: 1 };
  await expect(map.kv.setMany(entries, { session, ttlMs: 5 })).rejects.toThrow('no sequence number');
  await map.kv.setMany(entries, { ttlMs: 5 });
  map.wakeAt(5);
  expect(await map.keys()).toEqual([]);
});

describe('the session of a node', () => {
  const increment = { then: [{ type: 'increment', key: 'n' }] };

  it('is shared by all clients of the node, unless the caller passes its own session', async () => {
    await using cluster = await KvCluster.start(['a']);
    const add = async (options) => (await cluster.kv().txn(increment, options)).results[0].value;
    const session = { id: 'own', sequence: 1 };
    expect(await add({ session })).toBe(1);
    expect(await add({ session })).toBe(1);
    expect(await add()).toBe(2);
    expect(await add()).toBe(3);
    expect(cluster.nodes.get('a').stats().sessions).toBe(2);
  });

  it.each([
    ['has expired, once', 'RAFT_SESSION_EXPIRED', false, 2],
    ['may have applied it, never', 'RAFT_SESSION_EXPIRED', true, 1],
    ['fails otherwise, never', 'RAFT_OVERLOADED', false, 1],
  ])(
    'is reopened to retry a command only if it expired and the command was certainly not applied (case and retries: %s)',
    async (_, code, indeterminate, attempts) => {
      const apply = vi.fn().mockRejectedValue(new RaftError(code, 'no', { indeterminate }));
      const session = vi.fn(() => ({ apply }));
      await expect(new KvClient({ session }).txn(increment)).rejects.toMatchObject({ code, indeterminate });
      expect(apply.mock.calls.length).toEqual(attempts);
      expect(session.mock.calls.length).toEqual(attempts);
    },
  );
});
