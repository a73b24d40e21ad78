/**
 * Sends every command, step, condition, query and watch of both protocols as a user who is confined to `a/`. The lists
 * of what exists come from the validators, so a new request fails here until it has a case.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bytesOf } from '../../../../tooling/vitest/kv-machine.ts';
import { reads, writes } from '../../src/etcd/checks.ts';
import { clientOf, nodeOf, sharedMap } from '../support/users.ts';

/** The labels of the `switch` in a validator. */
function casesOf(file: string, name: string): string[] {
  const source = readFileSync(new URL(`../../src/${file}`, import.meta.url), 'utf8');
  const body = new RegExp(`function ${name}\\(.*?\\n}\\n`, 's').exec(source)[0];
  return [...body.matchAll(/case '(\w+)':/g)].map(([, label]) => label);
}

/**
 * Gives the prefix a key with a lease, an empty lease, and a queue with a claimed job. Everything of `b` says "secret".
 */
async function fill(map, user) {
  const p = `${user}/`;
  const kv = clientOf(map, user);
  const value = user === 'b' ? 'secret' : 'own';
  const lease = await kv.grant({ ttlMs: 9_000 });
  const empty = await kv.grant({ ttlMs: 9_000 });
  await kv.set(`${p}k`, value, { lease: lease.id });
  await kv.set(`${p}${value}`, 1);
  const queue = { queue: value, namespace: p };
  const claim = { type: 'queue', ...queue, action: 'claim', count: 1, ttlMs: 9_000, worker: value };
  const { results, index } = await kv.txn({ then: [{ type: 'push', ...queue, value }, claim] });
  const job = { id: results[0].id, token: index };
  return { p, key: `${p}k`, lease: lease.id, empty: empty.id, queue, job, range: { key: p, end: `${user}0` } };
}

const txn = (step) => [
  { type: 'txn', then: [step] },
  // A branch that does not run is checked too.
  { type: 'txn', else: [step] },
];
const ifs = (...conditions) => conditions.map((condition) => ({ type: 'txn', if: [condition] }));
const etcd = (...requests) => requests.map((request) => ({ type: 'etcd', request }));
const put = (key, more = {}) => ({ op: 'put', key, text: '1', lease: '', previous: true, ...more });
const range = (keys, more = {}) => ({
  ...{ op: 'range', ...keys, limit: 0, revision: 0, order: 'none', sortBy: 'key', keysOnly: false, countOnly: false },
  ...{ minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, ...more },
});
const branch = (more) => ({ op: 'txn', compare: [], success: [], failure: [], ...more });
const etcdRanges = (t) => [range(t.range), range(t.range, { countOnly: true }), range({ key: t.key, end: '' })];
const comparisons = (t) =>
  ['text', 'created', 'modified', 'writes', 'lease'].map((field) =>
    branch({ compare: [{ ...t.range, field, is: '=', operand: '1' }] }),
  );
const action = (name, fields = () => ({})) => [
  name,
  (t) => txn({ type: 'queue', ...t.queue, action: name, ...fields(t) }),
];
const yearly = {
  ...{ expression: '@yearly', timeZone: 'UTC', zone: [0] },
  fields: { seconds: [0], minutes: [0], hours: [0], months: [1], days: [1], weekdays: null, week: 0 },
};
const queueRead = (read, fields = () => ({})) => [read, (t) => [{ type: 'queue', ...t.queue, read, ...fields(t) }]];

/** For requests that concern the whole map, and for those that name nothing and are answered with the user's part. */
const never = (...requests) => ({ never: requests });
const always = (...requests) => ({ always: requests });
const below = 'has a table of its own';

/** A function makes the requests for a target: they must work for the user's own, and be denied for that of another. */
const tables = {
  commands: {
    names: casesOf('requests/command-checks.ts', 'commandProblem'),
    send: 'apply',
    cases: {
      set: ({ key }) => [
        { type: 'set', key, value: 1 },
        { type: 'set', key: 'a/decoy', payload: { key, value: 1 } },
      ],
      cas: ({ key }) => [{ type: 'cas', key, expect: { version: 0 }, value: 1 }],
      delete: ({ key }) => [
        { type: 'delete', key, expect: { value: 0 } },
        { type: 'delete', key },
      ],
      txn: ({ key, p, queue, job }) =>
        ifs(
          { key, version: 1 },
          { key, value: 1 },
          { key, exists: true },
          { prefix: p, count: 1 },
          { ...queue, ...job },
        ),
      etcd: below,
      grant: always({ type: 'grant', ttlMs: 1 }),
      keepAlive: (t) => [t.lease, t.empty].map((lease) => ({ type: 'keepAlive', lease })),
      revoke: (t) => [t.lease, t.empty].map((lease) => ({ type: 'revoke', lease })),
      compact: never({ type: 'compact', revision: 5 }),
      limitHistory: never({ type: 'limitHistory', maxChanges: 1 }),
      limit: never({ type: 'limit', quotaBytes: 1 }),
      memberQuota: never({ type: 'memberQuota', member: 'n', quotaBytes: 1, members: ['n'] }),
      raiseSequence: never({ type: 'raiseSequence', sequence: 1 }),
      access: never({ type: 'access', changes: [{ op: 'grantRole', user: 'a', role: 'b' }] }),
      rate: ({ p }) =>
        [{ prefix: p }, { shared: p }, { prefix: p, cost: 0 }].map((fields) => ({
          ...{ type: 'rate', prefix: 'a/r/', shared: 'a/s/', limit: 5, windowMs: 100, cost: 1, ...fields },
        })),
    },
  },
  steps: {
    names: casesOf('requests/command-checks.ts', 'operationProblem'),
    send: 'apply',
    cases: {
      set: (t) =>
        [{ key: t.key }, { lease: t.lease }, { lease: t.empty }].flatMap((one) =>
          txn({ type: 'set', key: 'a/x', value: 1, ...one }),
        ),
      append: (t) =>
        [{ prefix: t.p }, { lease: t.lease }].flatMap((one) => txn({ type: 'append', prefix: 'a/', value: 1, ...one })),
      increment: (t) =>
        [{ key: `${t.p}n` }, { lease: t.empty }].flatMap((one) => txn({ type: 'increment', key: 'a/m', ...one })),
      delete: ({ key }) => txn({ type: 'delete', key }),
      get: ({ key }) => txn({ type: 'get', key }),
      deleteRange: ({ p }) =>
        [{ prefix: p }, { start: 'a/', end: `${p}z` }].flatMap((one) => txn({ type: 'deleteRange', ...one })),
      range: ({ p }) => txn({ type: 'range', prefix: p }),
      count: ({ p }) => txn({ type: 'count', prefix: p }),
      push: ({ queue }) => txn({ type: 'push', ...queue, value: 1 }),
      queue: below,
      timeToLive: (t) =>
        [{ lease: t.lease }, { lease: t.empty }, { prefix: t.key }].flatMap((one) =>
          txn({ type: 'timeToLive', ...one }),
        ),
    },
  },
  'queue actions': {
    names: casesOf('recipes/queue/checks.ts', 'queueStepProblem'),
    send: 'apply',
    cases: Object.fromEntries([
      action('claim', () => ({ count: 1, ttlMs: 1, worker: 'w' })),
      [
        'wait',
        (t) =>
          [t.p, 'a/'].map((namespace) => {
            const step = { type: 'queue', queue: 'q', namespace, action: 'wait', count: 1, waiter: 'w', idleMs: 1 };
            return { type: 'txn', then: [namespace === t.p ? step : { ...step, lease: t.lease }] };
          }),
      ],
      action('progress', (t) => ({ ...t.job, value: 1 })),
      action('retain', () => ({ dead: { maxCount: 1 } })),
      action('schedule', () => ({ id: 's', rule: yearly, job: {}, value: 1 })),
      ...['ack', 'fail', 'nack', 'release', 'excuse'].map((name) => action(name, (t) => t.job)),
      action('extend', (t) => ({ ...t.job, ttlMs: 1 })),
      ...['retry', 'remove', 'cancel', 'unschedule'].map((name) => action(name, (t) => ({ id: t.job.id }))),
      action('retryAll'),
      action('removeAll', () => ({ state: 'active' })),
      action('configure', () => ({ paused: true })),
    ]),
  },
  queries: {
    names: casesOf('requests/query-checks.ts', 'queryProblem'),
    send: 'read',
    cases: {
      get: ({ key }) => [
        { type: 'get', key },
        { type: 'get', key, revision: 12 },
      ],
      count: ({ p }) => [{ type: 'count', prefix: p }],
      range: ({ p }) => [
        { type: 'range', prefix: p, after: '' },
        { type: 'range', prefix: p, reverse: true, after: 'z' },
        { type: 'range', start: 'a/', end: `${p}z` },
      ],
      leases: always({ type: 'leases' }),
      history: always({ type: 'history' }),
      usage: never({ type: 'usage' }),
      sizes: ({ p }) => [{ type: 'sizes', prefix: p }],
      access: never({ type: 'access' }),
      etcd: below,
      queue: below,
    },
  },
  'queue queries': {
    names: casesOf('recipes/queue/checks.ts', 'queueQueryProblem'),
    send: 'read',
    cases: {
      prefixes: always({ type: 'queue', read: 'prefixes' }),
      writable: always({ type: 'queue', read: 'writable' }),
      expiries: ({ p }) => [{ type: 'queue', read: 'expiries', keys: [`${p}k`] }],
      recipes: always({ type: 'queue', read: 'recipes', kind: 'lock', limit: 1 }),
      time: always({ type: 'queue', read: 'time' }),
      sequence: always({ type: 'queue', read: 'sequence' }),
      version: always({ type: 'queue', read: 'version' }),
      queues: ({ p }) => ['', 'b', p].map((after) => ({ type: 'queue', read: 'queues', namespace: p, now: 0, after })),
      ...Object.fromEntries([
        queueRead('status', () => ({ now: 0 })),
        queueRead('jobs', () => ({ state: 'active', limit: 10 })),
        queueRead('newest', () => ({ state: 'dead', limit: 10 })),
        queueRead('activity', () => ({ now: 0 })),
        queueRead('schedules', () => ({ limit: 10 })),
        ...['job', 'trace', 'completed', 'schedule'].map((read) => queueRead(read, (t) => ({ id: t.job.id }))),
      ]),
    },
  },
  "etcd's writes": {
    names: Object.keys(writes),
    send: 'apply',
    cases: {
      range: (t) => etcd(...etcdRanges(t)),
      put: (t) => etcd(put(t.key), put(t.key, { text: null }), put('a/x', { lease: t.lease })),
      delete: (t) => etcd({ op: 'delete', ...t.range, previous: true }),
      txn: (t) => etcd(...comparisons(t), branch({ failure: [branch({ failure: [put(t.key)] })] })),
      compact: never(...etcd({ op: 'compact', revision: 3 })),
      grant: always(...etcd({ op: 'grant', lease: '', ttlMs: 1 })),
      ...Object.fromEntries(
        ['revoke', 'keepAlive', 'timeToLive'].map((op) => [
          op,
          (t) => etcd({ op, lease: t.lease }, { op, lease: t.empty }),
        ]),
      ),
      advertise: never(...etcd({ op: 'advertise', member: 'n', url: 'http://x', members: ['n'] })),
      disarm: never(...etcd({ op: 'disarm' })),
    },
  },
  "etcd's reads": {
    names: Object.keys(reads),
    send: 'read',
    cases: {
      range: (t) => etcd(...etcdRanges(t)),
      txn: (t) => etcd(...comparisons(t), branch({ failure: etcdRanges(t) })),
      ...Object.fromEntries(['status', 'watches', 'leases', 'clientUrls'].map((op) => [op, always(...etcd({ op }))])),
      leaseKeys: ({ lease }) => etcd({ op: 'leaseKeys', lease }),
    },
  },
  watches: {
    names: ['keys'],
    send: 'watch',
    cases: {
      keys: ({ key, p }) => [{ key }, { prefix: p }, { start: 'a/', end: `${p}z` }],
    },
  },
};

/** The answer as text, or `denied`. Any other error is thrown. */
async function send(map, how, request): Promise<string> {
  const node = nodeOf(map, 'a');
  try {
    const answer = how === 'watch' ? node.open(request).take() : (await node[how](request)).value;
    if (answer?.failure === undefined) return JSON.stringify(answer);
    if (answer.failure === 'permissionDenied') return 'denied';
    throw new Error(answer.failure);
  } catch (error) {
    if (error.code === 'RAFT_FORBIDDEN' || error.details?.reason?.code === 'FORBIDDEN') return 'denied';
    throw error;
  }
}

describe.each(Object.entries(tables))(
  'a user who is confined to a prefix, and sends %s',
  (_, { names, send: how, cases }) => {
    it('is tested with every existing request type', () => {
      expect(Object.keys(cases).sort()).toEqual([...names].sort());
    });

    it.each(Object.entries(cases).filter(([, one]) => one !== below))(
      'cannot access keys outside the prefix with %s',
      async (_, one) => {
        const map = await sharedMap();
        const own = await fill(map, 'a');
        const other = await fill(map, 'b');
        const [denied, allowed] =
          typeof one === 'function' ? [one(other), one(own)] : [one.never ?? [], one.always ?? []];
        const before = await bytesOf(map.machine.snapshot());
        for (const request of denied) expect(await send(map, how, request), JSON.stringify(request)).toBe('denied');
        expect(await bytesOf(map.machine.snapshot())).toEqual(before);

        const ofOther = () => Promise.all([map.kv.range({ prefix: 'b/' }), map.kv.timeToLive(other.empty)]);
        const state = await ofOther();
        const foreign = new RegExp(`^denied$|secret|"b/|"${other.lease}"|"${other.empty}"`);
        for (const request of allowed) {
          expect(await send(map, how, request), JSON.stringify(request)).not.toMatch(foreign);
        }
        expect(await ofOther()).toEqual(state);
      },
    );
  },
);

it('a request for all keys is denied, and not narrowed to those of the user', async () => {
  const map = await sharedMap();
  const queries = [
    { type: 'count' },
    { type: 'range' },
    { type: 'range', prefix: 'a' },
    { type: 'count', start: 'a/' },
  ];
  for (const query of [
    ...queries,
    { type: 'queue', read: 'queues', now: 0 },
    ...etcd(range({ key: 'a/', end: '\0' })),
  ]) {
    expect(await send(map, 'read', query)).toBe('denied');
  }
  expect(await send(map, 'watch', { prefix: '' })).toBe('denied');
});

it('listing queues and locks across namespaces reveals only those that the user may read, in results and in page cursors', async () => {
  const map = await sharedMap();
  for (const team of ['a', 'b']) await fill(map, team);
  const locks = ['', 'a/', 'a/inner/', 'b/'].map((namespace) => `${namespace}_coordination/lock/x/1`);
  for (const key of locks) await map.kv.set(key, 1);
  const list = async (query) => JSON.parse(await send(map, 'read', { type: 'queue', ...query }));
  const page = { read: 'recipes', kind: 'lock', name: 'x', limit: 1 };
  expect(await list({ read: 'prefixes' })).toEqual(['a/']);
  expect(await list({ read: 'writable' })).toEqual([['612f', '6130']]);
  expect(await list({ read: 'queues', nested: true, now: 0 })).toMatchObject({
    queues: [{ namespace: 'a/' }],
    next: null,
  });
  expect(await list(page)).toMatchObject({ entries: [{ key: locks[1] }], next: locks[1] });
  expect(await list({ ...page, after: locks[1] })).toMatchObject({ entries: [{ key: locks[2] }], next: null });
  expect(await list({ ...page, namespace: 'b/' })).toEqual({ entries: [], next: null });
});
