/** One valid input of every kind that the map takes, with all its fields. */
import { put, range } from '../support/requests.ts';

export const queue = { type: 'queue', queue: 'q', namespace: 't/' };
export const queueKey = (path) => `t/_coordination/queue/q/${path}`;
export const step = (one) => ({ type: 'txn', then: [one] });
const etcd = (request) => ({ type: 'etcd', request });
const access = (op, fields = {}) => ({ type: 'access', changes: [{ op, ...fields }] });

const fields = { seconds: [0], minutes: [0], hours: [1], months: [1], days: ['L'], weekdays: ['5L'], week: 0 };
const rule = { expression: '0 1 L 1 5L', timeZone: 'Europe/Oslo', fields, zone: [60, 28_000_000, 120] };
const backoff = { delayMs: 10, factor: 2, maxDelayMs: 100, jitter: 0.5 };
const job = { priority: 1, dedupeKey: 'd', group: 'g', attempts: 3, backoff, runTimeoutMs: 100, maxStalls: 1 };
const trace = `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`;
const keys = { prefix: 'k', start: 'k', end: 'l' };
const retention = { completed: { maxAgeMs: 500, maxCount: 1 }, dead: { maxAgeMs: 500, maxCount: 1 } };
const settings = { paused: false, concurrency: 5, rate: { limit: 50, windowMs: 500 } };
const user = 'u';
const role = 'r';

/** `lease` exists, and `id` and `token` are those of a claimed job. */
export const commandsFor = ({ lease, id, token }) => ({
  set: { type: 'set', key: 'k', value: { a: 1 } },
  payload: { type: 'set', payload: { key: 'k', value: 1 } },
  cas: { type: 'cas', key: 'k', expect: { value: 1 }, value: 2 },
  delete: { type: 'delete', key: 'k', expect: { version: 0 } },
  conditions: {
    type: 'txn',
    if: [
      { key: 'k', op: '!=', value: 'YQ==', encoding: 'base64' },
      { ...keys, count: 0, op: '>=' },
      { key: 'k', exists: true },
      { key: 'k', version: 0, op: '>' },
    ],
    then: [{ type: 'set', key: 'k', value: '1', encoding: 'json', lease }],
    else: [{ type: 'get', key: 'k' }],
  },
  append: { grantMs: 500, ...step({ type: 'append', prefix: '_coordination/lock/l/', value: 1, lease: 'new' }) },
  increment: step({ type: 'increment', key: 'n', by: 1, ttlMs: 500 }),
  deleteRange: step({ type: 'deleteRange', ...keys }),
  range: step({ type: 'range', prefix: 'k', after: 'k', limit: 1, reverse: true }),
  count: step({ type: 'count', ...keys }),
  timeToLive: step({ type: 'timeToLive', lease }),
  grant: { type: 'grant', ttlMs: 500 },
  keepAlive: { type: 'keepAlive', lease },
  revoke: { type: 'revoke', lease },
  compact: { type: 'compact', revision: 1 },
  limitHistory: { type: 'limitHistory', maxChanges: 1_000, maxBytes: 1e6 },
  limit: {
    type: 'limit',
    ...{ quotaBytes: 1e8, maxKeysVisited: 1e5, maxBytesTouched: 1e7 },
    ...{ historyMaxChanges: 1e5, historyMaxBytes: 1e7, historyMaxAgeMs: 1e5 },
  },
  memberQuota: { type: 'memberQuota', member: 'a', quotaBytes: 1e9, members: ['a'] },
  raiseSequence: { type: 'raiseSequence', sequence: 5 },
  rate: {
    type: 'rate',
    ...{ prefix: 't/_coordination/rate/r/l/', shared: 't/_coordination/rate/r/', limit: 100, windowMs: 500, cost: 1 },
  },
  as: { type: 'as', principal: { user, login: 1, token: 'abcdef01' }, request: { type: 'set', key: 'k', value: 1 } },

  addUser: access('addUser', { user, passwordHash: 'h' }),
  addRole: access('addRole', { role }),
  grantRole: access('grantRole', { user, role }),
  addToken: access('addToken', { user, hash: 'abcdef01'.repeat(8) }),
  permit: access('permit', { role, start: 'k', end: 'l', access: 'readwrite' }),
  forbid: access('forbid', { role, start: 'k', end: 'l' }),
  setPassword: access('setPassword', { user, passwordHash: 'i' }),
  removeToken: access('removeToken', { user, id: 'abcdef01' }),
  revokeRole: access('revokeRole', { user, role }),
  removeRole: access('removeRole', { role }),
  removeUser: access('removeUser', { user }),
  enable: access('enable'),
  disable: access('disable'),

  push: step({ ...queue, type: 'push', value: 1, ...job, id: `i${token}`, delayMs: 5, trace, isIndependent: true }),
  pushAt: step({ ...queue, type: 'push', value: 'YQ==', encoding: 'base64', runAt: 5 }),
  claim: step({ ...queue, action: 'claim', count: 2, ttlMs: 500, worker: 'w', waiter: 'w', idleMs: 5, stalled: 'one' }),
  wait: step({ ...queue, action: 'wait', count: 2, waiter: 'w', idleMs: 500, lease }),
  ack: {
    if: [{ queue: 'q', namespace: 't/', id, token }],
    ...step({ ...queue, action: 'ack', id, token, keepMs: 500, value: 1, dropped: 'd' }),
  },
  fail: step({ ...queue, action: 'fail', id, token, delayMs: 5, error: 'e', isFinal: false }),
  nack: step({ ...queue, action: 'nack', id, token }),
  release: step({ ...queue, action: 'release', id, token, isCrash: true }),
  excuse: step({ ...queue, action: 'excuse', id, token, isCrash: true }),
  extend: step({ ...queue, action: 'extend', id, token, ttlMs: 500 }),
  progress: step({ ...queue, action: 'progress', id, token, value: 1 }),
  retry: step({ ...queue, action: 'retry', id }),
  cancel: step({ ...queue, action: 'cancel', id }),
  remove: step({ ...queue, action: 'remove', id }),
  schedule: step({ ...queue, action: 'schedule', id: 's', rule, job, value: 1 }),
  unschedule: step({ ...queue, action: 'unschedule', id: 's' }),
  retain: step({ ...queue, action: 'retain', ...retention }),
  retryAll: step({ ...queue, action: 'retryAll', after: '0' }),
  removeAll: step({ ...queue, action: 'removeAll', state: 'dead' }),
  configure: step({ ...queue, action: 'configure', ...settings }),

  etcdPut: etcd(put('k')),
  etcdRange: etcd(range()),
  etcdDelete: etcd({ op: 'delete', key: 'k', end: '', previous: true }),
  etcdTxn: etcd({
    op: 'txn',
    compare: [{ key: 'k', end: '', field: 'writes', is: '>', operand: '0' }],
    success: [put('k')],
    failure: [],
  }),
  etcdCompact: etcd({ op: 'compact', revision: 1 }),
  etcdGrant: etcd({ op: 'grant', lease: '77', ttlMs: 500 }),
  etcdRevoke: etcd({ op: 'revoke', lease }),
  etcdKeepAlive: etcd({ op: 'keepAlive', lease }),
  etcdTimeToLive: etcd({ op: 'timeToLive', lease }),
  etcdDisarm: etcd({ op: 'disarm' }),
  etcdAdvertise: etcd({ op: 'advertise', member: 'a', url: 'u', members: ['a'] }),
});

/** The values of the recipes' keys that the map reads, by their path in `_coordination/`. */
export const storedKeysFor = ({ id, token }) => ({
  [`queue/q/meta/${id}`]: {
    ...{ ...job, id: 'own', trace, due: 5, dueAt: 5, since: 5, failures: 1, error: 'e', failedAt: 5, ended: 1 },
    ...{ stalls: 1, hasStalled: true, isSuspect: true, stops: 1, crashes: 1, interruptions: 1, behind: 1, nacks: 1 },
    ...{ excused: token, isEarly: true, isCrash: true, parkedAt: 5, room: 5, diedAt: 5, event: 'failed' },
    ...{ schedule: 's', tick: 5, holdsGroup: true },
  },
  ...Object.fromEntries(['jobs', 'grouped', 'delayed', 'dead', 'attempts'].map((to) => [`queue/q/${to}/${id}`, 1])),
  [`queue/q/claims/${id}`]: { worker: 'w', id: 'own' },
  [`queue/q/progress/${id}`]: { id: 'own', value: 1 },
  [`queue/q/results/${id}`]: { until: 9e3, at: 5, id: 'own', rev: 5, attempt: 1, finishedAt: 5, job: 1, value: 1 },
  'queue/q/schedules/s': { due: 5, tick: 5, ranAt: 5, rule, job },
  'queue/q/schedule-values/s': 1,
  'queue/q/ordering': { skipDeadLetters: true },
  'queue/q/retention': { ...retention, since: 5, evicted: { results: 1, ids: 1 } },
  'queue/q/waiters/w': { wants: 1, woken: 0, passes: true },
  'queue/q/workers/w': { paused: false },
  'queue/q/settings': settings,
  'queue/q/window': [[5, 1]],
  'queue/q/failures': 1,
  'rate/r/l/batches': [[0, 1]],
  'cron/c/state': { due: 5, claimed: 5, missedTicks: 0 },
  'cron/c/control': { paused: true },
  'cron/c/tick': 5,
  'cron/c/failures': 1,
});

/** The queries that show a queue, as an operator's tools send them. */
export const queueQueriesFor = ({ id }) =>
  [
    ...['waiting', 'delayed', 'active', 'dead', 'completed'].map((state) => ({ read: 'jobs', state, limit: 9 })),
    ...['job', 'completed', 'trace'].map((read) => ({ read, id })),
    ...['status', 'activity', 'queues'].map((read) => ({ read, now: 1.8e12 })),
    { read: 'newest', state: 'completed', limit: 9 },
    { read: 'schedules', limit: 9 },
  ].map((query) => ({ ...queue, ...query }));
