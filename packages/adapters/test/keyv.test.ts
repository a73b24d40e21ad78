import { createTestCluster } from '@raft/node/testing';
import { createCache } from 'cache-manager';
import Keyv from 'keyv';
import { Keyv as Keyv5 } from 'keyv-5';
import { Keyv as Keyv6 } from 'keyv-6';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { KeyvRaft } from '../src/keyv.ts';

const shared = await createTestCluster();
afterAll(() => shared.stop());

describe.each([
  ['Keyv 5', Keyv5],
  ['Keyv 6', Keyv6],
])('%s', (_, Library) => {
  const open = (kv, namespace, options = {}) => new Library({ store: new KeyvRaft(kv, options), namespace });

  it('shares entries between processes, and the map deletes the expired ones', async () => {
    await using cluster = await createTestCluster();
    const one = open(cluster.kv, 'n');
    const other = open(cluster.addProcess().kv, 'n');
    await one.set('brief', Buffer.from('bytes'), 60_000.5);
    expect(await one.setMany([{ key: 'kept', value: { a: 1 } }])).toEqual([true]);
    expect(await other.getMany(['brief', 'kept', 'none'])).toEqual([Buffer.from('bytes'), { a: 1 }, undefined]);
    await cluster.advance(61_000);
    expect([await other.has('brief'), await cluster.kv.count()]).toEqual([false, 1]);
  });

  it('takes any key, and clears only its namespace, however large', async () => {
    await using cluster = await createTestCluster();
    const one = open(cluster.kv, 'a');
    const other = open(cluster.kv, 'a/b');
    const keys = ['b/c', 'x'.repeat(5_000), '\ud800', '\ud801', '\u0001a'];
    for (const [i, key] of keys.entries()) await one.set(key, i);
    const listed = new Map();
    for await (const [key, value] of one.iterator()) listed.set(key, value);
    expect(listed).toEqual(new Map(keys.map((key, i) => [key, i])));
    await other.set('c', 'other');
    await one.setMany(Array.from({ length: 150 }, (_, i) => ({ key: `k${i}`, value: i, ttl: 600_000 })));
    await cluster.kv.setLimits({ maxKeysVisited: 100 });
    await one.clear();
    expect([await other.get('c'), await cluster.kv.count()]).toEqual(['other', 1]);
  });

  it('clears a store of its own that has a further listener, including keys with separators', async () => {
    await using cluster = await createTestCluster();
    const store = new KeyvRaft(cluster.kv).on('error', () => {});
    const cache = new Library({ store, namespace: 'n' });
    await cache.set('a::b', 1);
    await cache.clear();
    expect(await cluster.kv.count()).toBe(0);
  });

  it('reports a read that fails', async () => {
    await using cluster = await createTestCluster();
    const cutOff = cluster.addProcess();
    const errors = [];
    const cache = open(cutOff.kv, 'n', { timeoutMs: 700 });
    cache.on('error', ({ code }) => errors.push(code));
    cutOff.partition();
    const read = cache.get('k');
    await cluster.advance(700);
    expect([await read, errors]).toEqual([undefined, [expect.stringMatching(/^RAFT_/)]]);
  });
});

it('Keyv 5 serves two namespaces with one store, and never clears the wrong one', async () => {
  await using cluster = await createTestCluster();
  using _warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const store = new KeyvRaft(cluster.kv);
  const users = new Keyv5({ store, namespace: 'users' });
  await users.set('k', 1);
  const pages = new Keyv5({ store, namespace: 'pages' });
  await pages.set('k', 2);
  expect(await users.get('k')).toBe(1);
  expect(await new Keyv5({ store: new KeyvRaft(cluster.kv), namespace: 'pages' }).get('k')).toBe(2);
  await pages.clear();
  expect(await users.get('k')).toBe(1);
  expect(await pages.has('k')).toBe(true);
});

describe('Keyv 6 gives the same as with its own store', () => {
  const entriesOf = async (keyv) => (await Array.fromAsync(keyv.iterator())).toSorted();
  const calls = [
    (keyv) => keyv.set('a', { list: [1, null], bytes: Buffer.from('x') }),
    (keyv) => keyv.set('b::c', 0, 60_000),
    (keyv) => keyv.set('', 1),
    (keyv) => keyv.set('none', null),
    (keyv) => keyv.setMany(['d', 'e', 'd'].map((key, value) => ({ key, value }))),
    (keyv) => keyv.setMany([]),
    (keyv) => keyv.setRaw('raw', { value: 1, expires: 9e12 }),
    (keyv) => keyv.setRaw('expired', { value: 1, expires: 1 }),
    (keyv) => keyv.setManyRaw([1, 9e12].map((expires) => ({ key: `raw-${expires}`, value: { value: 2, expires } }))),
    (keyv) => keyv.get(['a', 'b::c', 'none', 'd', 'd', 'missing', '']),
    (keyv) => keyv.getManyRaw(['raw', 'expired', 'raw-1']),
    (keyv) => keyv.has('none'),
    (keyv) => keyv.hasMany(['a', 'missing', 'expired']),
    entriesOf,
    (keyv) => keyv.deleteMany(['a', 'missing', 'a', 'e']),
    (keyv) => keyv.delete(['d', 'missing']),
    (keyv) => keyv.deleteMany([]),
    (keyv) => keyv.delete('expired'),
    (keyv) => keyv.set('raw', 2, -1),
    (keyv) => keyv.set(42, 'a number'),
    (keyv) => keyv.get(42),
    (keyv) => keyv.delete(42),
    entriesOf,
    (keyv) => keyv.clear(),
    entriesOf,
    (keyv) => keyv.disconnect(),
  ];

  it.each([{}, { namespace: 'n' }, { namespace: 'a::b', ttl: 60_000 }, { checkExpired: false }])(
    'with %j',
    async (options) => {
      await using cluster = await createTestCluster();
      const [own, ours] = [new Map(), new KeyvRaft(cluster.kv)].map((store) => new Keyv({ store, ...options }));
      for (const call of calls) expect(await call(ours), String(call)).toEqual(await call(own));
    },
  );
});

describe('a second Keyv 6 on a store', () => {
  it.each([
    ['sessions', undefined],
    [undefined, 'pages'],
    ['sessions', 'pages'],
  ])('is refused if the first has the namespace %s and the second %s, and the first goes on', async (first, second) => {
    await using cluster = await createTestCluster();
    const store = new KeyvRaft(cluster.kv);
    const keyv = new Keyv({ store, namespace: first });
    await keyv.set('a::b', 1);
    expect(() => new Keyv({ store, namespace: second })).toThrow('its own new KeyvRaft');
    expect(await keyv.get('a::b')).toBe(1);
  });

  it('shares the keys if neither has a namespace', async () => {
    await using cluster = await createTestCluster();
    const store = new KeyvRaft(cluster.kv);
    await new Keyv({ store }).set('a::b', 1);
    expect(await new Keyv({ store }).get('a::b')).toBe(1);
  });

  it('finds the keys that it wrote with 0.14.0 in a store of its own', async () => {
    await using cluster = await createTestCluster();
    await cluster.kv.set('keyv/pages/k', '{"value":1}');
    expect(await new Keyv({ store: new KeyvRaft(cluster.kv), namespace: 'pages' }).get('k')).toBe(1);
  });
});

it('hasMany and deleteMany say which keys existed', async () => {
  const store = new KeyvRaft(shared.kv);
  await store.setMany([...'ab'].map((key) => ({ key, value: 1 })));
  expect(await store.hasMany(['a', 'none'])).toEqual([true, false]);
  expect(await store.deleteMany(['a', 'none'])).toBe(false);
  expect(await store.deleteMany(['b'])).toBe(true);
});

it('a key that an earlier release put into the last namespace of a shared store is read, and moved by a write', async () => {
  await using cluster = await createTestCluster();
  const store = new KeyvRaft(cluster.kv);
  const [users] = ['users', 'pages'].map((namespace) => new Keyv5({ store, namespace }));
  await cluster.kv.set('keyv/pages/users:k', '{"value":1}');
  expect(await users.get('k')).toBe(1);
  await users.set('k', 2);
  expect((await cluster.kv.range({ prefix: '' })).entries).toMatchObject([{ key: 'keyv/users/users:k' }]);
});

it('cache-manager computes a value once for all processes', async () => {
  await using cluster = await createTestCluster();
  const caches = [cluster.kv, cluster.addProcess().kv].map((kv) =>
    createCache({ stores: [new Keyv({ store: new KeyvRaft(kv) })], ttl: 60_000 }),
  );
  expect([await caches[0].wrap('k', () => 1), await caches[1].wrap('k', () => 2)]).toEqual([1, 1]);
  await caches[1].del('k');
  expect(await caches[0].wrap('k', () => 3)).toBe(3);
});

it('a wrong argument is rejected with the next step', () => {
  expect(() => new KeyvRaft('redis://localhost')).toThrow('must be a KvClient');
  expect(() => new KeyvRaft(shared.kv, { ttl: 5 })).toThrow('give it to Keyv');
  expect(() => new KeyvRaft(shared.kv, { prefix: '' })).toThrow('prefix');
});
