/** What every method of the client does with its consistency, its options and its session. */
import { RaftError } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { KvCluster, take } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { KvClient } from '../src/index.ts';
import { all, LoneMap, set } from './lone-map.ts';

const bytes = Buffer.of(1);

const reads = {
  get: (kv, options) => kv.get('k', options),
  range: (kv, options) => kv.range({}, options),
  count: (kv, options) => kv.count('', options),
  scan: (kv, options) => all(kv.scan({}, options)),
  revision: (kv, options) => kv.revision(options),
  leases: (kv, options) => all(kv.leases(options)),
  history: (kv, options) => kv.history(options),
  usage: (kv, options) => kv.usage(options),
};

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

it.each(Object.entries(reads))(
  '%s is stale on a member that is cut off only if the caller allows it',
  async (_, read) => {
    await using cluster = await KvCluster.start();
    const [current, behind] = [cluster.leader, cluster.followers[0]];
    const stale = await read(cluster.kv(behind));
    cluster.network.isolate(behind);
    const { index } = await cluster.kv(current).set('k', 1, { ttlMs: 60_000 });
    const calls = [undefined, {}, { consistency: 'local', minIndex: index }].map((one) =>
      read(cluster.kv(behind), one),
    );
    expect(await read(cluster.kv(behind), { consistency: 'local' })).toEqual(stale);
    await after(100);
    cluster.network.heal();
    const fresh = await read(cluster.kv(current));
    expect(fresh).not.toEqual(stale);
    expect(await Promise.all(calls)).toEqual([fresh, fresh, fresh]);
  },
);

it('a read at a revision, and a watch with the current entries, wait for a member that is behind', async () => {
  await using cluster = await KvCluster.start();
  const [behind] = cluster.followers;
  cluster.network.isolate(behind);
  const { index: revision } = await cluster.kv(cluster.leader).set('k', 'new');
  const kv = cluster.kv(behind);
  const levels = [{ consistency: 'local' }, { consistency: 'bounded', maxStalenessMs: 60_000, minIndex: 1 }];
  const entries = levels.map((level) => kv.get('k', { ...level, revision }));
  entries.push(take(kv.watch({ key: 'k', initial: true }), 1).then(([event]) => event));
  const initial = take(kv.watchBatches({ key: 'k', initial: true }), 1);
  await after(100);
  cluster.network.heal();
  expect(await Promise.all(entries)).toMatchObject(Array(3).fill({ value: 'new' }));
  expect(await initial).toMatchObject([{ events: [{ type: 'put', value: 'new' }] }]);
  const later = { consistency: 'local', revision, minIndex: revision + 99, timeoutMs: 10 };
  await expect(kv.get('k', later)).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  await expect(kv.get('k', { revision: revision + 99 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
});

it.each(Object.entries(writes))('%s passes its options on, and only a renewal is urgent', async (name, write) => {
  const map = new LoneMap();
  const lease = await map.kv.grant({ ttlMs: 1_000 });
  const spy = vi.spyOn(map, name === 'setMany' ? 'applyMany' : 'apply');
  const options = { timeoutMs: 77, signal: new AbortController().signal };
  await write(map.kv, options, lease);
  expect(spy.mock.calls.map(([, given]) => given)).toMatchObject([options]);
  expect(spy.mock.calls[0][1].urgent === true).toBe(name.endsWith('keepAlive'));
});

it.each([
  ['JSON', 1, 2],
  ['bytes', bytes, Buffer.of(2)],
])('writes of %s give the version, whether the key existed, and what is there instead', async (_, one, two) => {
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
});

it('setMany reports each failure by itself, and takes a sequence number only for plain values', async () => {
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

  it("gives way to the caller's, and is shared by all its clients", async () => {
    await using cluster = await KvCluster.start(['a']);
    const add = async (options) => (await cluster.kv().txn(increment, options)).results[0].value;
    const session = { id: 'own', sequence: 1 };
    expect([await add({ session }), await add({ session }), await add(), await add()]).toEqual([1, 1, 2, 3]);
    expect(cluster.nodes.get('a').stats().sessions).toBe(2);
  });

  it.each([
    ['has expired, once', 'RAFT_SESSION_EXPIRED', false, 2],
    ['may have applied it, never', 'RAFT_SESSION_EXPIRED', true, 1],
    ['fails otherwise, never', 'RAFT_OVERLOADED', false, 1],
  ])('repeats a command in a new one if it %s', async (_, code, indeterminate, attempts) => {
    const apply = vi.fn().mockRejectedValue(new RaftError(code, 'no', { indeterminate }));
    const session = vi.fn(() => ({ apply }));
    await expect(new KvClient({ session }).txn(increment)).rejects.toMatchObject({ code, indeterminate });
    expect([apply.mock.calls.length, session.mock.calls.length]).toEqual([attempts, attempts]);
  });
});

describe('a lease that renews itself', () => {
  /** `respond` gets the number of each command, from 0 for the grant, and may delay or fail it. */
  async function renewing(respond) {
    const map = new LoneMap();
    const [apply, start, sent] = [map.apply.bind(map), clock.now(), []];
    map.apply = async (command) => {
      await respond(sent.push(clock.now() - start) - 1);
      return apply(command);
    };
    const lease = await map.kv.grant({ ttlMs: 1_000, renew: true });
    const seen = { sent, lostAt: undefined };
    lease.signal.addEventListener('abort', () => Object.assign(seen, { lostAt: clock.now() - start }));
    await after(start + 1_990 - clock.now());
    const result = structuredClone(seen);
    lease.revoke().catch(() => {});
    return result;
  }
  const silent = () => new Promise(() => {});
  const failing = (code, options) => Promise.reject(new RaftError(code, 'no', options));

  it.each([
    ['renews four times per TTL', () => {}, [0, 250, 500, 750, 1_000, 1_250, 1_500, 1_750], undefined],
    ['gives up at 95% of the TTL after the grant was sent', (n) => (n === 0 ? after(100) : silent()), [0, 250], 950],
    ['or after the last renewal was sent', (n) => (n < 2 ? after(100) : silent()), [0, 250, 500], 1_200],
    [
      'renews first if the grant took half of the TTL',
      (n) => [() => after(500), () => {}, silent][n](),
      [0, 500, 750],
      1_450,
    ],
    ['is not revived by a late response', (n) => n > 0 && after(800), [0, 250], 950],
    ['ends at an error that will last', (n) => n > 0 && failing('RAFT_FORBIDDEN'), [0, 250], 250],
    ...[{ retryable: true }, { indeterminate: true }].map((flags) => [
      `tries again after an error with ${Object.keys(flags)}`,
      (n) => (n === 1 ? failing('RAFT_TIMEOUT', flags) : n > 2 && silent()),
      [0, 250, 300, 550],
      1_250,
    ]),
  ])('%s', async (_, respond, sent, lostAt) => {
    const near = (ms) => (typeof ms === 'number' ? expect.closeTo(ms) : ms);
    expect(await renewing(respond)).toEqual({ sent: sent.map(near), lostAt: near(lostAt) });
  });

  it('is the only kind that sends anything, and stops when it is revoked', async () => {
    const map = new LoneMap();
    {
      await using _plain = await map.kv.grant({ ttlMs: 100 });
      await using _renewed = await map.kv.grant({ ttlMs: 100, renew: true });
    }
    const { index } = map;
    await after(200);
    expect([map.index, await all(map.kv.leases())]).toEqual([index, []]);
  });
});

it('a watch that is aborted gives no further event of its batch, and one that has returned frees its node', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [kv, stop] = [cluster.kv(), new AbortController()];
  await kv.txn({ then: [set('a'), set('b', bytes)] });
  const aborted = kv.watch({ prefix: '', initial: true, signal: stop.signal });
  await aborted.next();
  stop.abort('enough');
  await expect(aborted.next()).rejects.toBe('enough');
  const opened = vi.spyOn(cluster.nodes.get('a'), 'watch');
  const returned = kv.watchBatches({ prefix: '', initial: true });
  const first = returned.next();
  await returned.return();
  expect([(await first).value.events[1].value, opened.mock.calls.length]).toEqual([bytes, 0]);
});

it('the current entries of a watch are those of one revision, and each later change follows once', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [kv, node] = [cluster.kv(), cluster.nodes.get('a')];
  for (const prefix of ['a/', 'b/']) await kv.txn({ then: Array(600).fill({ type: 'append', prefix, value: 1 }) });
  const read = node.read.bind(node);
  vi.spyOn(node, 'read').mockImplementationOnce((...args) => read(...args).finally(() => kv.set('z', 1)));
  const [initial, next] = await take(kv.watchBatches({ prefix: '', initial: true }), 2);
  expect([initial.events.length, next.events]).toMatchObject([1_200, [{ key: 'z' }]]);
});
