// @module-tag variant

import { parse } from 'node:querystring';
import { runInNewContext } from 'node:vm';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { collectWarnings, outcomeOf } from '../../../../tooling/vitest/option-warnings.ts';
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

  it.each([
    'ttl',
    'TTL',
    'ttl_ms',
    'ttlms',
    'tllMs',
    'ttlSeconds',
    'ex',
    'PX',
    'expire',
    'expiresIn',
    'expires_at',
    'maxAge',
  ])('when set is given the option %s, with an error that suggests ttlMs', (name) =>
    expectRejected((kv) => kv.set('k', 1, { [name]: 1 }), "did you mean 'ttlMs'?"),
  );

  it.each([
    [(kv) => kv.set('k', 1, { leaseId: '1' }), "did you mean 'lease'?"],
    [(kv) => kv.set('k', 1, 60), 'was given 60, but options must be an object'],
    [(kv) => kv.set('k', 1, { version: 0 }), 'use cas'],
    [(kv) => kv.set('k', 1, { NX: true }), 'use cas'],
    [(kv) => kv.set('k', 1, { expect: { version: 0 } }), 'use cas'],
    [(kv) => kv.set('k', 1, 'EX', 60), 'an argument too many'],
    [(kv) => kv.set('k', 1, { forward: 'no' }), 'as forward, which must be a boolean'],
    [(kv) => kv.delete('k', { version: 3 }), "did you mean 'expect'?"],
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

describe('a harmless unknown property', () => {
  it('gets one warning per method and name', async () => {
    const warnings = collectWarnings();
    const { kv } = new LoneMap();
    const extras = { user: {}, team: 'a', request: {}, tracer: {}, traceId: 'x', params: {}, startedAt: 1 };
    const context = { ...extras, signal, requestId: 'r', ttl: undefined };
    for (const value of [1, 2, Buffer.from('x')]) await kv.set('k', value, context);
    expect(warnings.splice(0)).toEqual(Object.keys(extras).map((name) => `set has no option "${name}"`));
    for (const _ of [1, 2]) expect(await kv.get('k', { user: {}, requestId: 'r' })).not.toBeNull();
    expect(warnings).toEqual(['get has no option "user"', 'get has no option "requestId"']);
  });

  it('causes no more warnings after the first 32, while invalid options are still rejected', async () => {
    const warnings = collectWarnings();
    const { kv } = new LoneMap();
    for (let i = 0; i < 100; i++) await kv.revision({ [`field${i}`]: 1 });
    expect(warnings).toHaveLength(32);
    await expect(kv.revision({ minIndex: 'x' })).rejects.toMatchObject({ details: { option: 'minIndex' } });
  });

  it('does not prevent passing an entry from get() to setMany, cas or expect', async () => {
    const warnings = collectWarnings();
    const { kv } = new LoneMap();
    await kv.set('k', 1, { ttlMs: 1_000 });
    const entry = await kv.get('k');
    expect(await kv.setMany([{ ...entry, key: 'copy' }])).toMatchObject([{ status: 'fulfilled' }]);
    expect(await kv.cas('k', entry, 1)).toMatchObject({ ok: true });
    expect(await kv.cas('k', entry, 2, { ttlMs: 1_000 })).toMatchObject({ ok: false });
    expect(await kv.delete('k', { expect: entry })).toMatchObject({ ok: false });
    expect(warnings).toEqual([
      'an entry of setMany has no option "lease"',
      'an entry of setMany has no option "version"',
    ]);
  });

  it('does not change the comparison operator that cas was given', async () => {
    const { kv } = new LoneMap();
    await kv.set('k', 1);
    expect(await kv.cas('k', { value: 1, op: '!=' }, 2)).toMatchObject({ ok: false });
  });
});

describe('a call with a surplus argument that is safe to ignore', () => {
  const options = { ttlMs: 60_000, timeoutMs: 9_000 };
  const page = { prefix: 'k', limit: 1, reverse: true, timeoutMs: 9_000 };

  it.each([
    [(kv) => kv.get('k1', options), { value: 1 }],
    [(kv) => kv.get('k1', { timeout: 500, retries: 3 }), { value: 1 }],
    [(kv) => kv.get('k1', { consistency: 'local', maxStalenessMs: '100' }), { value: 1 }],
    [(kv) => kv.get('k1', signal), { value: 1 }],
    [(kv) => Promise.all(['k1', 'k2'].map(kv.get, kv)), [{ value: 1 }, { value: 2 }]],
    [(kv) => kv.count(page), 2],
    [(kv) => kv.range(page, page), { entries: [{ value: 2 }] }],
    [(kv) => kv.range({ order: 'asc', offset: 0 }), { entries: [{ value: 1 }, { value: 2 }] }],
    [(kv) => kv.range(''), { entries: [{ value: 1 }, { value: 2 }] }],
    [(kv) => kv.delete('k1', options), { existed: true }],
    [(kv) => kv.set('k1', 3, { nx: false, overwrite: true, forward: 1 }), { existed: true }],
    [(kv) => kv.set('k1', 3, { ttl: 60, ttlMs: 60_000 }), { existed: true }],
    [(kv) => kv.setMany([{ key: 'k1', value: 3, ttlMs: 60_000 }], options), [{ status: 'fulfilled' }]],
    [(kv) => kv.txn({ then: [{ type: 'set', key: 'k1', value: 3, ttlMs: 60_000 }] }, options), { ok: true }],
    [async (kv) => kv.cas('k1', await kv.set('k1', 3), 4), { ok: true }],
    [async (kv) => kv.revoke((await kv.grant(options)).id, options), { existed: true }],
  ])('returns its normal result, and does not warn twice: %s', async (call, result) => {
    const warnings = collectWarnings();
    for (const _ of [1, 2]) {
      const { kv } = new LoneMap();
      await kv.set('k1', 1);
      await kv.set('k2', 2);
      warnings.length = 0;
      expect({ result: await call(kv) }).toMatchObject({ result });
    }
    expect(warnings).toEqual([]);
  });

  it('accepts ex: 0, but still rejects ex: 60, which asks for an expiry', async () => {
    collectWarnings();
    const { kv } = new LoneMap();
    await kv.set('k', 1, { ex: 0 });
    await expect(kv.set('k', 1, { ex: 60 })).rejects.toThrow("did you mean 'ttlMs'?");
  });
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

it.each([{ guard: { key: 'k', version: 1 } }, { expect: 1 }])(
  "txn accepts the extra options %j when the transaction's `if` already has the same condition",
  async (options) => {
    const apply = vi.fn().mockRejectedValue(new Error('sent'));
    const txn = { if: [{ key: 'k', version: 1 }], then: [{ type: 'delete', key: 'k' }] };
    await expect(new KvClient({ apply }).txn(txn, options)).rejects.toThrow(/^sent$/);
  },
);
