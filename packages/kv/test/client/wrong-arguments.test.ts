// @module-tag variant

import { parse } from 'node:querystring';
import { runInNewContext } from 'node:vm';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { outcomeOf } from '../../../../tooling/vitest/option-warnings.ts';
import { KvClient } from '../../src/index.ts';

const { signal } = new AbortController();

async function expectRejected(call, message) {
  const send = vi.fn();
  const kv = new KvClient({ apply: send, applyMany: send, read: send, watch: send });
  expect(await outcomeOf(() => call(kv))).toMatchObject({
    code: 'RAFT_INVALID_COMMAND',
    message: expect.stringContaining(message),
  });
  expect(send).not.toHaveBeenCalled();
}

/** The arguments that precede the options. */
const leading = {
  get: ['k'],
  set: ['k', 1],
  setMany: [[{ key: 'k', value: 1 }]],
  cas: ['k', { version: 0 }, 1],
  delete: ['k'],
  deleteRange: [{ prefix: 'k' }],
  deleteAll: [{ prefix: 'k' }],
  txn: [{ then: [] }],
  transact: [() => {}],
  update: ['k', () => 1],
  range: [{}],
  count: [''],
  scan: [{}],
  revision: [],
  watch: [],
  watchBatches: [],
  mirror: [''],
  grant: [],
  keepAlive: ['1'],
  revoke: ['1'],
  timeToLive: ['1'],
  leases: [],
  history: [],
  limitHistory: [{ maxChanges: 1 }],
  usage: [],
  setLimits: [{ quotaBytes: 1 }],
  compact: [1],
};

describe('a wrong argument is rejected before anything is sent', () => {
  const withOptions = Object.getOwnPropertyNames(KvClient.prototype).filter(
    (name) => !/^(constructor|namespace|storedNamespace)$/.test(name),
  );

  it('by namespace, which has no options', () => expectRejected((kv) => kv.namespace('a/', { signal }), 'namespace'));

  it.each(withOptions)('by %s', async (method) => {
    const calling =
      (...rest) =>
      (kv) =>
        kv[method](...leading[method], ...rest);
    await expectRejected(calling({ signal: new AbortController() }), 'must be an AbortSignal');
    await expectRejected(
      calling(() => {}),
      `${method} was given a function, but options must be an object`,
    );
  });

  it.each(['ttl', 'TTL', 'ttl_ms', 'ttlms', 'tllMs', 'ttlSeconds'])(
    'when set is given the option %s, with an error that suggests ttlMs',
    (name) => expectRejected((kv) => kv.set('k', 1, { [name]: 1 }), "did you mean 'ttlMs'?"),
  );

  it.each([
    [(kv) => kv.set('k', 1, { leaseId: '1' }), 'It takes { ttlMs, lease'],
    [(kv) => kv.set('k', 1, 60), 'was given 60, but options must be an object'],
    [(kv) => kv.set('k', 1, { version: 0 }), 'use cas'],
    [(kv) => kv.set('k', 1, { NX: true }), 'use cas'],
    [(kv) => kv.set('k', 1, { expect: { version: 0 } }), 'use cas'],
    [(kv) => kv.set('k', 1, 'EX', 60), 'an argument too many'],
    [(kv) => kv.set('k', 1, { forward: 'no' }), 'as forward, which must be a boolean'],
    [(kv) => kv.delete('k', { version: 3 }), 'give expect'],
    [(kv) => kv.deleteRange({ prefix: 'a' }, { limit: 1 }), 'the first argument selects the keys'],
    [(kv) => kv.set('k', 1, { dry_run: true }), 'it would write nevertheless'],
    [(kv) => kv.get('k', { revison: 1 }), "did you mean 'revision'?"],
    [(kv) => kv.txn({ then: [{ type: 'set', key: 'k', value: 1 }] }, { ttlMs: 1 }), "txn has no option 'ttlMs'"],
    [(kv) => kv.txn({ success: [] }), 'It takes { if, then, else'],
    [(kv) => kv.txn([]), 'an Array, but options must be an object'],
    [(kv) => kv.txn(), 'undefined, but options must be an object'],
    [(kv) => kv.get('k', { consistency: 'eventual' }), 'one of linearizable, lease, bounded, local'],
    [(kv) => kv.get(['a', 'b']), 'a key must be a string'],
    [(kv) => kv.range('a/'), 'a string, but options must be an object'],
    [(kv) => kv.scan('a/'), 'a string, but options must be an object'],
    [(kv) => kv.range({ prefx: 'a/' }), "did you mean 'prefix'?"],
    [(kv) => kv.range({ revision: 1 }, { revision: 2 }), 'two revisions'],
    [(kv) => kv.deleteRange({ prefix: 'a', except: 'b' }), "has no field 'except'"],
    [(kv) => kv.watch({ prefix: 'a', initial: 'false' }), 'must be a boolean'],
    [(kv) => kv.limitHistory({ maxChange: 1 }), "did you mean 'maxChanges'?"],
    [(kv) => kv.setLimits({ quota: null }), 'It takes { quotaBytes'],
    [(kv) => kv.setMany({ k: 1 }), 'an array of { key, value }'],
    [(kv) => kv.setMany([['k', 1]]), 'an Array, but options must be an object'],
    [(kv) => kv.setMany([{ key: 'k', value: 1, ttlMs: 1 }]), 'one expiry for all entries'],
    [(kv) => kv.setMany([{ key: 'k', value: 1, lease: '1' }]), 'one expiry for all entries'],
    [(kv) => kv.cas('k', { key: 'other', version: 2 }, 1), 'another key'],
    [(kv) => kv.cas('k', null, 1), 'null, but options must be an object'],
    [() => new KvClient(Promise.resolve()), 'await it first'],
    [() => new KvClient(new LoneMap(), { prefix: 'app/' }), "has no option 'prefix'"],
  ])('in %s', expectRejected);

  it('by a method of a lease, and the lease stays valid', async () => {
    await using cluster = await KvCluster.start(['a']);
    await using lease = await cluster.kv().grant({ ttlMs: 1_000, renew: true });
    await expect(lease.revoke({ timeoutMs: 'soon' })).rejects.toThrow('must be a number');
    expect(lease.signal.aborted).toBe(false);
  });
});

describe('a call does not run without a part of what it was given', () => {
  const page = { prefix: 'k', limit: 1, timeoutMs: 9_000 };

  it.each(Object.keys(leading))('%s throws for an unknown option', (method) =>
    expectRejected((kv) => kv[method](...leading[method], { seconds: 60 }), "'seconds'"),
  );

  it.each([
    [(kv) => kv.get('k', { consistency: 'local', maxStalenessMs: 100 }), "Use consistency 'bounded'"],
    [(kv) => kv.get('k', signal), 'an AbortSignal, but options must be an object'],
    [(kv) => kv.count(page), "no option 'limit'"],
    [(kv) => kv.range({ prefix: 'a' }, { prefix: 'b' }), 'the first argument selects the keys'],
    [(kv) => kv.set('k', 3, { forward: 1 }), 'must be a boolean'],
    [(kv) => kv.set('k', 3, { ttl: 60, ttlMs: 5 }), "did you mean 'ttlMs'?"],
    [(kv) => kv.setMany([{ key: 'k', value: 3, ttlMs: 5 }], { ttlMs: 60_000 }), 'one expiry for all entries'],
    [(kv) => kv.setMany([{ key: 'k', value: 3, version: 1 }]), "no option 'version'"],
  ])('%s throws', expectRejected);
});

it('a method works as the callback of map', async () => {
  const { kv } = new LoneMap();
  await kv.set('k', 1);
  expect(await Promise.all(['k', 'other'].map(kv.get, kv))).toMatchObject([{ value: 1 }, null]);
});

it('an entry from a read, or a comparison, is an expectation', async () => {
  const { kv } = new LoneMap();
  await kv.set('k', 1, { ttlMs: 1_000 });
  const entry = await kv.get('k');
  expect(await kv.cas('k', { value: 1, op: '!=' }, 2)).toMatchObject({ ok: false });
  expect(await kv.cas('k', entry, 1)).toMatchObject({ ok: true });
  expect(await kv.cas('k', entry, 2, { ttlMs: 1_000 })).toMatchObject({ ok: false });
  expect(await kv.delete('k', { expect: entry })).toMatchObject({ ok: false });
});

describe('a value', () => {
  class Row {
    id = 1;
    tags = ['a'];
    describe() {}
  }
  class Hidden {
    readonly #id = 1;
    id() {
      return this.#id;
    }
  }
  class Computed extends Row {
    get total() {
      return 1;
    }
  }
  const circular = { list: [] };
  circular.list.push(circular, circular);

  it.each([
    ['another realm', runInNewContext('({ id: 1, tags: ["a"] })')],
    ['no prototype', Object.assign(Object.create(null), new Row())],
    ['a prototype without content', Object.assign(Object.create(Object.create(null)), new Row())],
    ['a class', new Row()],
    ['a clone', structuredClone(new Row())],
    ['a query string', parse('a=1&b=2&b=3')],
    ['undefined properties', { id: 1, note: undefined, inner: [{ note: undefined }] }],
    ['a field __proto__', runInNewContext('JSON.parse(\'{"__proto__":{"a":1}}\')')],
  ])('with %s is stored and compared as its JSON', async (_, value) => {
    const { kv } = new LoneMap();
    await kv.set('a', value);
    await kv.setMany([{ key: 'b', value }]);
    await kv.cas('a', { value }, value, { ttlMs: 1_000 });
    await kv.txn({ if: [{ key: 'b', value }], then: [{ type: 'set', key: 'c', value }] });
    const { entries } = await kv.range();
    expect(entries.map((entry) => JSON.stringify(entry.value))).toEqual(Array(3).fill(JSON.stringify(value)));
    expect(await kv.delete('a', { expect: { value } })).toMatchObject({ ok: true });
  });

  it.each([
    [{ items: [1, 2, { at: new Date() }] }, 'value.items[2].at is a Date'],
    [{ 'a b': Number.NaN }, 'value["a b"] is NaN'],
    [[1, undefined], 'value[1] is undefined'],
    [{ id: 1n }, 'value.id is a BigInt'],
    [{ run() {} }, 'value.run is a function'],
    [{ file: Buffer.from('x') }, 'value.file is a Buffer'],
    [runInNewContext('({ map: new Map() })'), 'value.map is a Map'],
    [{ url: new URL('http://localhost') }, 'value.url is a URL with a toJSON method'],
    [new Error('x'), 'value is an Error'],
    [new Hidden(), 'value is a Hidden'],
    [new Computed(), 'value is a Computed'],
    [Object.create({ inherited: 1 }), 'value is an object'],
    [circular, 'value.list[0] is a circular reference'],
  ])('that would not survive a JSON round trip is rejected with its path: %#', async (value, message) => {
    await expectRejected((kv) => kv.set('k', value), message);
    await expectRejected((kv) => kv.cas('k', { value }, 1), `expect.${message}`);
    await expectRejected((kv) => kv.setMany([{ key: 'k', value }]), `entries[0].${message}`);
    await expectRejected((kv) => kv.txn({ else: [{ type: 'set', key: 'k', value }] }), `else[0].${message}`);
  });

  it('that the client would convert to JSON is rejected in a command that bypasses the client', async () => {
    for (const value of [new Row(), { note: undefined }]) {
      await expect(new LoneMap().apply({ type: 'set', key: 'k', value })).rejects.toMatchObject({
        code: 'RAFT_COMMAND_REJECTED',
      });
    }
  });
});

it('watch rejects a filter option', () =>
  expectRejected((kv) => kv.watch({ prefix: 'k', filter: () => true }), 'filter'));

it.each([
  [{ if: [{ key: 'k', version: 1 }] }, 'txn'],
  [{ expect: { version: 1 } }, 'use cas'],
  [{ expiresIn: 60 }, 'expiresIn'],
])('setMany rejects an entry with %j', (fields, message) =>
  expectRejected((kv) => kv.setMany([{ key: 'k', value: 1, ...fields }]), message),
);
