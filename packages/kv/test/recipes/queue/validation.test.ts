import { describe, expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { queueVersionOf } from '../../../src/recipes/queue/version.ts';

it.each([
  [{ type: 'push', queue: 'q' }, 'a value is missing'],
  [{ type: 'push', queue: '', value: 1 }, 'the name of a queue must be'],
  [{ type: 'push', queue: 'q', value: 1, delay: 1 }, "push has no field 'delay'"],
  [{ type: 'queue', queue: 'q' }, 'reserved'],
  [{ type: 'queue', queue: 'q', action: 'claim', count: 1_001, ttlMs: 1, worker: 'w' }, 'count must be'],
  [{ type: 'queue', queue: 'q', action: 'wait', count: 1, waiter: '../x' }, 'waiter must be'],
  [{ type: 'queue', queue: 'q', action: 'ack', id: '1', token: 1 }, 'the id of a job must be'],
  [{ type: 'queue', queue: 'q', action: 'removeAll', state: 'all' }, 'the state must be'],
])('the state machine rejects %j', async (step, message) => {
  await expect(new LoneMap().apply({ type: 'txn', then: [step] })).rejects.toThrow(message);
});

const delivery = { id: '0000000000000001', token: 1 };
const fields = { seconds: [0], minutes: [59], hours: [23], months: [12], days: [31, 'L'], weekdays: null, week: 0 };
const rule = { expression: '59 23 31,L 12 *', timeZone: 'UTC', zone: [0], fields };

/** A valid step of each action, with all its fields. */
const actions = {
  claim: { count: 1, ttlMs: 1, worker: 'w', waiter: 'w', idleMs: 1, stalled: 'stop' },
  wait: { count: 0, waiter: 'w', idleMs: 1 },
  ack: { ...delivery, keepMs: 1, dropped: 'why' },
  fail: { ...delivery, delayMs: 0, error: 'e'.repeat(2_000), isFinal: false },
  extend: { ...delivery, ttlMs: 1 },
  excuse: delivery,
  progress: { ...delivery, value: 'x'.repeat(16 * 1024 - 2) },
  cancel: { id: 'x'.repeat(256) },
  schedule: { id: 'a', rule, job: { maxStalls: 0, runTimeoutMs: 1 }, value: 1 },
  retain: { completed: { maxAgeMs: 0 }, dead: { maxCount: 0 } },
  retryAll: { after: '' },
  removeAll: { state: 'completed' },
  configure: { paused: true, concurrency: 1, rate: { limit: 1, windowMs: 1 } },
};

function apply(action, changes = {}) {
  const step = { type: 'queue', queue: 'q', action, ...actions[action], ...changes };
  return new LoneMap().apply({ type: 'txn', then: [step] });
}

const rejectionOf = (text) => ({ code: 'RAFT_COMMAND_REJECTED', message: expect.stringContaining(text) });

it.each(Object.keys(actions))('each field of the step %s is checked', async (action) => {
  expect((await apply(action)).value.ok).toBe(true);
  const names = ['queue', 'namespace', 'surplus', ...Object.keys(actions[action])].filter((name) => name !== 'value');
  for (const name of names) await expect(apply(action, { [name]: -1 })).rejects.toMatchObject(rejectionOf(name));
});

it.each([
  ['wait', 'lease', { lease: -1 }],
  ['fail', 'error', { error: 'e'.repeat(2_001) }],
  ['progress', 'progress', { value: 'x'.repeat(16 * 1024 - 1) }],
  ['cancel', 'id', { id: 'x'.repeat(257) }],
  ['cancel', 'id', { id: 'a\ud800' }],
  ['retain', 'dead.maxAgeMs', { dead: { maxAgeMs: -1 } }],
  ['retain', 'dead.maxCount', { dead: { maxCount: -1 } }],
  ['configure', 'rate.limit', { rate: { limit: 0, windowMs: 1 } }],
  ['configure', 'rate.windowMs', { rate: { limit: 1 } }],
  ['schedule', 'delayMs', { job: { delayMs: 1 } }],
  ['schedule', 'maxStalls', { job: { maxStalls: -1 } }],
  ['schedule', 'runTimeoutMs', { job: { runTimeoutMs: 0 } }],
  ['schedule', 'backoff.factor', { job: { backoff: { delayMs: 1, factor: '2' } } }],
  ['schedule', 'backoff.jitter', { job: { backoff: { delayMs: 1, jitter: 1.1 } } }],
  ['schedule', 'backoff.maxDelayMs', { job: { backoff: { delayMs: 2, maxDelayMs: 1 } } }],
])('the queue step %s is rejected if its %s is invalid', async (action, name, changes) => {
  await expect(apply(action, changes)).rejects.toMatchObject(rejectionOf(name));
});

describe('the rule of a schedule is rejected', () => {
  const expectRejection = (changes) =>
    expect(apply('schedule', { rule: { ...rule, ...changes } })).rejects.toMatchObject(rejectionOf('rule'));

  it.each([{ surplus: 1 }, { timeZone: [] }, { zone: [1_440] }, { zone: [0, 1, -1_440] }, { fields: null }])(
    'with %j',
    expectRejection,
  );

  it.each([
    { seconds: [] },
    { minutes: [0, 60] },
    { hours: [0.5] },
    { months: [0] },
    { months: Array(13).fill(1) },
    { days: ['11L'] },
    { weekdays: ['L1'] },
    { week: 6 },
  ])('with the fields %j', (changes) => expectRejection({ fields: { ...fields, ...changes } }));
});

it.each([
  ['recipes', { kind: 'lock', namespace: '', limit: 1, name: 'a', after: '' }],
  ['queues', { now: 0, namespace: '', after: '' }],
  ['status', { now: 0, queue: 'q' }],
  ['job', { queue: 'q', id: 'a' }],
  ['jobs', { queue: 'q', state: 'dead', limit: 1, after: '' }],
])('each field of the query %s is checked', async (read, valid) => {
  const query = (changes) => new LoneMap().read({ type: 'queue', read, ...valid, ...changes });
  await expect(query({})).resolves.toBeDefined();
  for (const name of Object.keys(valid)) await expect(query({ [name]: true })).rejects.toThrow(name);
});

it.each([
  ...['cancel', 'excuse', 'progress', 'retain', 'schedule', 'unschedule'].map((action) => ({ action })),
  ...['id', 'runAt', 'runTimeoutMs', 'maxStalls', 'trace'].map((option) => ({ type: 'push', [option]: 0 })),
  { action: 'retry', id: 'own' },
  { action: 'remove', id: 'own' },
  { action: 'removeAll', state: 'completed' },
  { action: 'retryAll', after: '' },
  { action: 'wait', idleMs: 1 },
  { action: 'claim', stalled: 'stop' },
  { action: 'fail', isFinal: false },
])('a step with %j needs application version 4, because older members would reject it', (step) => {
  expect(queueVersionOf(step)).toBe(4);
});

it.each([
  { action: 'claim', stalled: 'pass', count: 1, ttlMs: 1, worker: 'w' },
  { action: 'claim', stalled: 'one', count: 1, ttlMs: 1, worker: 'w' },
  { action: 'release', isEarly: true, id: '0'.repeat(16), token: 1 },
  { action: 'excuse', isEarly: true, id: '0'.repeat(16), token: 1 },
])('a step with %j needs application version 5', async (fields) => {
  const send = (version) => new LoneMap({ version }).kv.txn({ then: [{ type: 'queue', queue: 'q', ...fields }] });
  await expect(send(4)).rejects.toThrow('version 5');
  await expect(send(5)).resolves.toMatchObject({ ok: true });
});
