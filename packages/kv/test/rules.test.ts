/** Comparisons, ranges, valid input and limits, each at its boundary. */
import { describe, expect, it } from 'vitest';
import { jsonEqual, KvStateMachine } from '../src/index.ts';
import { all, LoneMap, set, times } from './lone-map.ts';

const MiB = 1024 * 1024;

describe('a condition', () => {
  /** Whether it holds if what is stored is less than, equal to, and greater than what is given. */
  it.each([
    [undefined, [false, true, false]],
    ['=', [false, true, false]],
    ['!=', [true, false, true]],
    ['<', [true, false, false]],
    ['<=', [true, true, false]],
    ['>', [false, false, true]],
    ['>=', [false, true, true]],
  ])('compares numbers, strings, versions and counts with %s', async (op, expected) => {
    const { kv } = new LoneMap();
    const { index } = await kv.txn({
      then: [set('n', 9), set('s/1', 'b'), set('s/2'), set('b', Buffer.of(1)), set('t', '9')],
    });
    const holds = async (condition) => (await kv.txn({ if: [{ ...condition, op }] })).ok;
    for (const conditions of [
      [10, 9, 8].map((value) => ({ key: 'n', value })),
      ['c', 'b', 'a'].map((value) => ({ key: 's/1', value })),
      [index + 1, index, index - 1].map((version) => ({ key: 'n', version })),
      [3, 2, 1].map((count) => ({ prefix: 's/', count })),
    ]) {
      expect(await Promise.all(conditions.map(holds)), JSON.stringify(conditions)).toEqual(expected);
    }
    // Values of different types are unequal, and have no order.
    const mixed = [
      ['n', '9'],
      ['t', 9],
      ['s/1', 0],
      ['s/2', '1'],
      ['b', 'AQ=='],
      ['b', 0],
      ['absent', 0],
      ['absent', ''],
    ];
    for (const [key, value] of mixed) expect(await holds({ key, value }), key).toBe(op === '!=');
  });

  it('fails the transaction if any other holds', async () => {
    const { kv } = new LoneMap();
    const [yes, no] = [false, true].map((exists) => ({ key: 'k', exists }));
    const outcomes = await Promise.all([[yes, no], [no, yes], [yes, yes], []].map((list) => kv.txn({ if: list })));
    expect(outcomes.map(({ ok }) => ok)).toEqual([false, false, true, true]);
  });

  it('tells all JSON values apart', () => {
    const text =
      '[null,0,1,"","0",false,[],{},[0],[0,0],[0,1],[1,0],{"0":0},{"length":0},{"a":0},{"b":0},{"a":0,"b":0},{"a":0,"b":1},{"__proto__":{}},{"a":{}}]';
    const [these, those] = [JSON.parse(text), JSON.parse(text)];
    const equal = these.map((a) => those.flatMap((b, i) => (jsonEqual(a, b) ? [i] : [])));
    expect(equal).toEqual(these.map((_, i) => [i]));
  });
});

describe('the keys of a prefix, a start and an end', () => {
  const keys = ['a', 'a\0', 'aa', 'ab', 'ab\uffff', 'ab\uffff\uffff', 'ac', 'b', 'ba', '\uffff', '\uffffa'];
  const bounds = [undefined, '', 'a', 'ab', 'ab\uffff', 'ac', 'b', '\uffff'];
  const selectors = bounds.flatMap((prefix) =>
    bounds.flatMap((start) => bounds.map((end) => ({ prefix, start, end }))),
  );
  const within = ({ prefix = '', start = '', end }) =>
    keys.filter((key) => key.startsWith(prefix) && key >= start && (end === undefined || key < end));

  it('are the same for reads, live watches, past watches and deletions', async () => {
    for (const selector of selectors.slice(1)) {
      const map = new LoneMap();
      const live = map.machine.openWatch(selector, { from: 0, notify() {} });
      live.take();
      const { index: revision } = await map.kv.txn({ then: keys.map((key) => set(key)) });
      const watched = [live.take(), ...map.batchesFrom(0, selector)].map(({ events }) => events.map(({ key }) => key));
      const reads = async (options) => [
        await map.keys({ ...selector, limit: 3 }, options),
        (await map.keys({ ...selector, limit: 3, reverse: true }, options)).reverse(),
        await map.kv.count(selector, options),
      ];
      const now = await reads({});
      const { deleted } = await map.kv.deleteRange(selector);
      const [found, left] = [within(selector), keys.filter((key) => !within(selector).includes(key))];
      const actual = [watched, now, await reads({ revision }), deleted, await map.keys()];
      const read = [found, found, found.length];
      expect(JSON.stringify({ selector, actual })).toBe(
        JSON.stringify({ selector, actual: [[found, found], read, read, found.length, left] }),
      );
    }
  });

  it('are scanned after a cursor, and a full last page has no cursor', async () => {
    const map = new LoneMap();
    await map.kv.txn({ then: ['a', 'b', 'c'].map((key) => set(key)) });
    expect([await map.keys({ after: 'a' }), await map.keys({ after: 'b', reverse: true })]).toEqual([
      ['b', 'c'],
      ['a'],
    ]);
    expect([(await map.kv.range({ limit: 3 })).next, (await map.kv.range({ limit: 2 })).next]).toEqual([null, 'b']);
  });
});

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

it('only the commands of single keys can be given to a member of application version 1', () => {
  const machine = new KvStateMachine();
  const types = ['set', 'cas', 'delete', 'txn', 'etcd', 'grant', 'keepAlive', 'revoke', 'compact', 'limitHistory'];
  expect(types.filter((type) => machine.versionOf({ type }) === 1)).toEqual(['set', 'cas', 'delete']);
});

describe('what is read at once', () => {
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

  it('is a page or a batch of a few MiB', async () => {
    const map = await withLargeValues(6);
    expect((await map.kv.range()).next).toBe('k2');
    expect(map.batchesFrom(0).map(({ events }) => events.length)).toEqual(Array(7).fill(1));
  });

  it('is a batch that splits no transaction, and says where to resume', async () => {
    const map = new LoneMap();
    for (let i = 0; i < 12; i++) await map.kv.txn({ then: times(900, (key) => set(`k${key}`)) });
    const batches = map.batchesFrom(0);
    expect(batches.map(({ events }) => events.length)).toEqual(Array(4).fill(2_700));
    expect(batches[0].through).toBe(batches[0].events.at(-1).version);
    expect(map.batchesFrom(0, { key: 'k899' }).flatMap(({ events }) => events)).toHaveLength(12);
  });

  it('is every lease, across pages', async () => {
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

it('watches that share a key or a prefix are notified, and closed, each by itself', async () => {
  const { kv, machine } = new LoneMap();
  const selectors = [
    { key: 'ab' },
    { key: 'ab' },
    { prefix: 'ab' },
    { prefix: 'ab' },
    { prefix: 'ac' },
    { prefix: 'a' },
  ];
  for (const closed of selectors.keys()) {
    const notified = new Set();
    const from = (await kv.revision()) + 1;
    const watchers = selectors.map((keys, i) => machine.openWatch(keys, { from, notify: () => notified.add(i) }));
    for (const watcher of watchers) watcher.take();
    watchers[closed].close();
    await kv.txn({ then: [set('ab'), set('ac')] });
    expect([...notified].sort()).toEqual([...selectors.keys()].filter((i) => i !== closed));
    for (const watcher of watchers) watcher.close();
  }
});

it('the steps of a transaction take every field of their methods, and ignore one that is undefined', async () => {
  const { kv } = new LoneMap();
  const plain = Object.assign(Object.create(null), { a: 1 });
  await kv.txn({ then: ['a', 'b', 'c', 'd', 'e', 'f'].map((key) => set(key, plain, { unknown: undefined })) });
  const keys = { prefix: '', start: 'b', end: 'f' };
  const ranges = [{ after: 'b' }, { after: 'a' }, { after: 'e', reverse: true }].map((one) => ({
    type: 'range',
    ...keys,
    limit: 2,
    ...one,
  }));
  const { results } = await kv.txn({
    if: [{ key: 'a', op: '=', value: plain }],
    then: [
      ...ranges,
      { type: 'count', ...keys },
      { type: 'deleteRange', start: 'f' },
      { type: 'deleteRange', end: 'b' },
    ],
  });
  const pages = results.splice(0, 3).map(({ entries }) => entries.map(({ key }) => key).join(''));
  expect([pages, results, await kv.count({ start: 'c' })]).toEqual([
    ['cd', 'bc', 'dc'],
    [4, { deleted: 1 }, { deleted: 1 }],
    3,
  ]);
});

it('a past revision has the keys that were deleted since, in their places, and not those that were added', async () => {
  const map = new LoneMap();
  const { index: revision } = await map.kv.txn({ then: [...'hbgaecf'].map((key) => set(key, key)) });
  await map.kv.txn({ then: [...[...'gahbe'].map((key) => ({ type: 'delete', key })), set('d'), set('f')] });
  const past = async (range) => (await map.keys(range, { revision })).join('');
  expect([await past({}), await past({ reverse: true }), await past({ start: 'b', end: 'f' })]).toEqual([
    'abcefgh',
    'hgfecba',
    'bce',
  ]);
  const counts = [{}, { start: 'b', end: 'f' }, { end: 'c' }].map((keys) => map.kv.count(keys, { revision }));
  const entries = ['e', 'f', 'd'].map((key) => map.kv.get(key, { revision }));
  expect(await Promise.all([...counts, ...entries])).toMatchObject([7, 3, 2, { value: 'e' }, { value: 'f' }, null]);
});
