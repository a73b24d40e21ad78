import { describe, expect, it } from 'vitest';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { KvStateMachine } from '../../src/index.ts';

const nested = (levels, wrap) => (levels === 0 ? 0 : wrap(nested(levels - 1, wrap)));
const step = (operation) => (kv) => kv.txn({ then: [operation] });

/** A call, the last value that it accepts, and the first that it rejects. */
describe.each([
  ['the bytes of a key', (n) => (kv) => kv.set('k'.repeat(n), 1), 4_096, 4_097],
  ['the characters of a key, of three bytes each', (n) => (kv) => kv.get('€'.repeat(n)), 1_365, 1_366],
  ['the prefix of an append', (n) => step({ type: 'append', prefix: 'k'.repeat(n), value: 1 }), 4_080, 4_081],
  [
    'the depth of arrays',
    (n) =>
      step(
        set(
          'k',
          nested(n, (inner) => [inner]),
        ),
      ),
    100,
    101,
  ],
  [
    'the depth of objects',
    (n) => (kv) =>
      kv.set(
        'k',
        nested(n, (inner) => ({ inner })),
      ),
    100,
    101,
  ],
  ['the conditions', (n) => (kv) => kv.txn({ if: Array(n).fill({ key: 'k', version: 0 }) }), 1_000, 1_001],
  ['the steps of then', (n) => (kv) => kv.txn({ then: Array(n).fill({ type: 'count' }) }), 1_000, 1_001],
  ['the steps of else', (n) => (kv) => kv.txn({ else: Array(n).fill({ type: 'count' }) }), 1_000, 1_001],
  ['the shortest page', (limit) => (kv) => kv.range({ limit }), 1, 0],
  ['the longest page', (limit) => step({ type: 'range', limit }), 10_000, 10_001],
  ['the shortest lease', (ttlMs) => (kv) => kv.grant({ ttlMs }), 1, 0],
  ['the longest lease', (ttlMs) => (kv) => kv.set('k', 1, { ttlMs }), 1e13, 1e13 + 1],
  ['the digits of a lease id', (n) => (kv) => kv.revoke(`-${'9'.repeat(n)}`), 19, 20],
  ['the least maxChanges', (maxChanges) => (kv) => kv.limitHistory({ maxChanges }), 1, 0],
  ['the greatest maxChanges', (maxChanges) => (kv) => kv.limitHistory({ maxChanges }), 10_000_000, 10_000_001],
  ['the least maxBytes', (maxBytes) => (kv) => kv.limitHistory({ maxBytes }), 1, 0],
  ...Object.entries({
    quotaBytes: 1,
    maxKeysVisited: 100,
    maxBytesTouched: 65_536,
    historyMaxChanges: 1,
    historyMaxBytes: 1,
    historyMaxAgeMs: 1,
  }).map(([name, least]) => [
    `the least ${name}`,
    (value) => (kv) => kv.setLimits({ [name]: value }),
    least,
    least - 1,
  ]),
  ['the revision of a compaction', (revision) => (kv) => kv.compact(revision), 0, -1],
  ['the revision of a get', (revision) => (kv) => kv.get('k', { revision }), 0, -1],
  ['the revision of a count', (revision) => (kv) => kv.count('', { revision }), 0, -1],
  ['the revision of a range', (revision) => (kv) => kv.range({ reverse: true }, { revision }), 0, -1],
  ['the latest revision', (revision) => (kv) => kv.get('k', { revision }), 1, 2],
  ['the version of a condition', (version) => (kv) => kv.txn({ if: [{ key: 'k', version }] }), 0, -1],
  ['the count of a condition', (count) => (kv) => kv.txn({ if: [{ prefix: '', count }] }), 0, -1],
])('%s', (_, call, accepted, rejected) => {
  it(`may be ${accepted}, but not ${rejected}`, async () => {
    await call(accepted)(new LoneMap().kv);
    await expect(call(rejected)(new LoneMap().kv)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
  });
});

describe('invalid input changes nothing', () => {
  const conditions = [
    { key: 'k', exists: 1 },
    { key: '', exists: true },
    { key: 'k', exists: true, op: '!=' },
    { key: 'k', version: 0, op: '==' },
    { key: '', version: 0 },
    { key: '', value: 1 },
    { key: 'k', value: Number.NaN },
    { key: 'k', value: 1, extra: 1 },
    { key: 'k', value: true, op: '>' },
    { key: 'k', value: 'AQ==', encoding: 'base64', op: '>' },
    { count: 0 },
    { prefix: '', count: 0, key: 'k' },
  ];
  const steps = [
    [],
    { type: 'cas', key: 'k' },
    set(''),
    set('k', [0, undefined]),
    set('k', 1n),
    set('k', 'AQ', { encoding: 'base64' }),
    set('k', 1, { encoding: 'base64' }),
    set('k', 'AQ==', { encoding: 'hex' }),
    ...['0', '01', 'x1', '1x', '', 1].map((lease) => set('k', 1, { lease })),
    { type: 'append', prefix: 1, value: 1 },
    { type: 'append', prefix: 'q/' },
    ...[{ key: '' }, { by: 0.5 }, { by: '1' }, { ttlMs: 1.5 }, { value: 1 }].map((one) => ({
      type: 'increment',
      key: 'k',
      ...one,
    })),
    { type: 'delete', key: '' },
    { type: 'delete', key: 'k', expect: { version: 0 } },
    ...[{ prefix: 1 }, { start: 1 }, { end: 1 }, { prefix: '', key: 'k' }].flatMap((keys) =>
      ['deleteRange', 'range', 'count'].map((type) => ({ type, ...keys })),
    ),
    { type: 'range', after: 1 },
    { type: 'range', reverse: 'yes' },
    { type: 'timeToLive' },
    { type: 'timeToLive', prefix: '', lease: '1' },
    { type: 'timeToLive', lease: '1', key: 'k' },
  ];
  it.each([
    ...conditions.map((condition) => ({ type: 'txn', if: [condition], then: [set('k')] })),
    ...steps.map((one) => ({ type: 'txn', then: [set('first'), one] })),
    { type: 'cas', key: '', value: 1, expect: { version: 0 } },
    { type: 'cas', key: 'k', expect: { version: 0 } },
    { type: 'grant', ttlMs: 5, id: '1' },
    ...['keepAlive', 'revoke'].flatMap((type) => [{ type }, { type, lease: '1', ttlMs: 5 }]),
    { type: 'compact', revision: 0, physical: true },
    ...[{ key: '' }, { key: '\u0100' }, { text: 1 }, { lease: 'x' }, { previous: 1 }].map((one) => ({
      type: 'etcd',
      request: { op: 'put', key: 'k', text: '1', lease: '', previous: false, ...one },
    })),
    ...[1, 'x'.repeat(2_049)].map((url) => ({
      type: 'etcd',
      request: { op: 'advertise', member: 'a', url, members: [] },
    })),
    { type: 'etcd', request: { op: 'grant', lease: '', ttlMs: 0 } },
    { type: 'etcd', request: { op: 'compact', revision: 0.5 } },
    { type: 'limitHistory', changes: 5 },
  ])('%o', async (command) => {
    const map = new LoneMap();
    const digest = map.machine.digest();
    await expect(map.apply(command)).rejects.toMatchObject({ details: { reason: { code: 'INVALID_COMMAND' } } });
    expect(map.machine.digest()).toBe(digest);
    if (command.type === 'txn') await expect(map.kv.txn(command)).rejects.toThrow('was not proposed');
  });

  it.each([null, { key: '' }, { prefix: 1 }, { key: 'k', end: 'l' }, { key: 'k', start: 'a' }])(
    'the watch %o',
    (keys) => {
      expect(() => new LoneMap().batchesFrom(0, keys)).toThrow(
        expect.objectContaining({ code: 'RAFT_INVALID_COMMAND' }),
      );
    },
  );

  it.each([1.5, '1', null, true, [1], 2 ** 53, Buffer.of(1)])('an increment of %o', async (value) => {
    const { kv } = new LoneMap();
    await kv.set('k', value);
    const then = [set('k', 0), set('k', value), { type: 'increment', key: 'k', by: -2 }];
    await expect(kv.txn({ then })).rejects.toThrow('is not an integer');
    expect((await kv.get('k')).value).toEqual(value);
  });
});

it('set, cas and delete need only application version 1, unlike transactions, etcd requests, and lease and history commands', () => {
  const machine = new KvStateMachine();
  const types = ['set', 'cas', 'delete', 'txn', 'etcd', 'grant', 'keepAlive', 'revoke', 'compact', 'limitHistory'];
  expect(types.filter((type) => machine.versionOf({ type }) === 1)).toEqual(['set', 'cas', 'delete']);
});
