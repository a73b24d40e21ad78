import { readFileSync } from 'node:fs';
import { createTestCluster } from '@raft/node/testing';
import { createCache } from 'cache-manager';
import Keyv from 'keyv';
import { Keyv as Keyv6 } from 'keyv-6';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { KeyvRaft } from '../src/keyv.ts';

const shared = await createTestCluster();
afterAll(() => shared.stop());

describe.each([
  ['Keyv 5', Keyv],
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

  it('serves two namespaces with one store, and never clears the wrong one', async () => {
    await using cluster = await createTestCluster();
    using _warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const store = new KeyvRaft(cluster.kv);
    const users = new Library({ store, namespace: 'users' });
    await users.set('k', 1);
    const pages = new Library({ store, namespace: 'pages' });
    await pages.set('k', 2);
    expect(await users.get('k')).toBe(1);
    expect(await open(cluster.kv, 'pages').get('k')).toBe(2);
    await pages.clear();
    expect(await users.get('k')).toBe(1);
    expect(await pages.has('k')).toBe(Library === Keyv);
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
    expect([await read, errors[0]]).toEqual([undefined, expect.stringMatching(/^RAFT_/)]);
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
  const [users] = ['users', 'pages'].map((namespace) => new Keyv({ store, namespace }));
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

it('the guide names the version of Keyv that cache-manager depends on', () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
  const [major] = /\d+/.exec(JSON.parse(read('../node_modules/cache-manager/package.json')).dependencies.keyv);
  expect(read('../../../docs/guides/adapters.md')).toContain(`npm install cache-manager keyv@${major}`);
});

it('a wrong argument is rejected with the next step', () => {
  expect(() => new KeyvRaft('redis://localhost')).toThrow('must be a KvClient');
  expect(() => new KeyvRaft(shared.kv, { ttl: 5 })).toThrow('give it to Keyv');
  expect(() => new KeyvRaft(shared.kv, { prefix: '' })).toThrow('prefix');
});
