import { once } from 'node:events';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock, timersThatKeepAlive, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { changeAccess } from '../../src/access/index.ts';
import { KvClient } from '../../src/index.ts';
import { userWith } from '../support/users.ts';

let cluster: KvCluster;
let kv: KvClient;
let follower: string;

beforeEach(async () => {
  cluster = await KvCluster.start();
  kv = cluster.kv(cluster.leader);
  [follower] = cluster.followers;
  await kv.set('f/a', 1);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await cluster[Symbol.asyncDispose]();
});

/** A client of the follower, whichever node that is at the time, whose queries pass through `adapt`. */
function clientWith(adapt = (query) => query, beforeRead = async (_query) => {}) {
  const read = async (query, options) => {
    await beforeRead(query);
    return cluster.nodes.get(follower).read(adapt(query), options);
  };
  const watch = (query, options) => cluster.nodes.get(follower).watch(adapt(query), options);
  return new KvClient({ apply() {}, applyMany() {}, read, watch }, { clock });
}

function recorded(mirror, type) {
  const calls = [];
  mirror.on(type, (data) => calls.push(data));
  return calls;
}

const setAll = (count, value) =>
  kv.txn({ then: Array.from({ length: count }, (_, i) => ({ type: 'set', key: `n/${i}`, value })) });

it('a mirror has the read methods of a Map, lists keys in order, and does not show later writes to an existing iterator', async () => {
  using mirror = await cluster.kv(follower).mirror('f/');
  const earlier = mirror.entries();
  await kv.set('f/0', null);
  const { index } = await kv.set('other', 1);
  await mirror.sync();
  expect([...mirror.keys()]).toEqual(['f/0', 'f/a']);
  expect([...mirror.values()]).toEqual([null, 1]);
  expect(mirror.size).toBe(2);
  expect(mirror.has('f/0')).toBe(true);
  expect(mirror.get('other')).toBeUndefined();
  expect(mirror.revision).toBeGreaterThanOrEqual(index);
  expect([...earlier]).toEqual([['f/a', 1]]);
});

it('never shows a partly applied transaction', async () => {
  using mirror = await cluster.kv(follower).mirror('n/');
  const states = [];
  mirror.on('change', () => states.push(`${mirror.size} keys, ${new Set(mirror.values()).size} value`));
  await Promise.all(Array.from({ length: 30 }, (_, value) => setAll(90, value)));
  await until(() => mirror.get('n/0') === 29);
  expect(new Set(states)).toEqual(new Set(['90 keys, 1 value']));
});

it.each([false, true])('lists all pages at one revision (compaction between them: %s)', async (compacts) => {
  await kv.setMany(Array.from({ length: 1_001 }, (_, i) => ({ key: `n/${i}`, value: 'old' })));
  const disturb = vi.fn().mockImplementationOnce(async () => {
    const { index } = await kv.txn({ then: ['n/0', 'n/999'].map((key) => ({ type: 'set', key, value: 'new' })) });
    if (compacts) await kv.compact(index + 1);
  });
  using mirror = await clientWith(undefined, (query) => query.after && disturb()).mirror('n/');
  expect(disturb).toHaveBeenCalledTimes(compacts ? 2 : 1);
  expect(mirror.size).toBe(1_001);
  expect(mirror.get('n/999')).toBe(mirror.get('n/0'));
});

it('mirror.sync() catches up to the latest revision with a single read when none of the mirrored keys has changed', async () => {
  const beforeRead = vi.fn();
  using mirror = await clientWith(undefined, beforeRead).namespace('f/').mirror('', { staleAfterMs: 600_000 });
  const { index } = await kv.set('other', 1);
  beforeRead.mockClear();
  await mirror.sync({ timeoutMs: 20 });
  expect(mirror.revision).toBeGreaterThanOrEqual(index);
  expect(beforeRead).toHaveBeenCalledTimes(1);
  expect([...mirror]).toEqual([['a', 1]]);
});

it('reports each change once while syncs overlap', async () => {
  using mirror = await cluster.kv(follower).mirror('n/');
  const changes = recorded(mirror, 'change');
  const write = async (key) => {
    for (let value = 0; value < 10; value++) {
      await kv.set(key, value);
      await kv.set('other', value);
      await mirror.sync();
      expect(mirror.get(key)).toBe(value);
    }
  };
  await Promise.all(['n/a', 'n/b', 'n/c'].map(write));
  expect(changes.flat()).toHaveLength(30);
});

it('cannot be corrupted by callers or listeners', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await kv.set('f/json', { list: ['x'.repeat(1_000)] });
  using mirror = await kv.mirror('f/');
  mirror.on('change', ([event]) => {
    event.value.fill(0);
    throw new Error('a bug');
  });
  const changes = recorded(mirror, 'change');
  await kv.set('f/bytes', Buffer.from('abc'));
  await mirror.sync();
  mirror.get('f/bytes').fill(0);
  expect(mirror.get('f/bytes')).toEqual(Buffer.from('abc'));
  expect(() => mirror.get('f/json').list.pop()).toThrow(TypeError);
  expect(changes).toHaveLength(1);
  expect(warn.mock.calls[0][0]).toContain('a bug');
});

it('is stale only while its member has no majority', async () => {
  using mirror = await cluster.kv(follower).mirror('f/', { staleAfterMs: 1_000 });
  const reasons = recorded(mirror, 'stale');
  for (let i = 0; i < 20; i++) await Promise.all([kv.set('other', i), after(130)]);
  expect(reasons).toEqual([]);
  const others = cluster.ids.filter((id) => id !== follower);
  await Promise.all(others.map((id) => cluster.crash(id)));
  await after(1_001);
  expect(mirror.isStale).toBe(true);
  expect(reasons).toMatchObject([{ code: 'RAFT_TIMEOUT' }]);
  expect(mirror.get('f/a')).toBe(1);
  await expect(mirror.sync({ timeoutMs: 100 })).rejects.toThrow();
  await Promise.all([once(mirror, 'current'), ...others.map((id) => cluster.start(id))]);
  expect(mirror.isStale).toBe(false);
});

it('a mirror counts staleAfterMs from when its last successful check was sent, not from when the slow response arrived', async () => {
  let delayMs = 0;
  const read = async (query, options) => {
    const result = await cluster.nodes.get(follower).read(query, options);
    if (delayMs > 0) await new Promise((resolve) => clock.setTimer(resolve, delayMs));
    return result;
  };
  const watch = (query, options) => cluster.nodes.get(follower).watch(query, options);
  const client = new KvClient({ apply() {}, applyMany() {}, read, watch }, { clock });
  using mirror = await client.mirror('f/', { staleAfterMs: 5_000 });
  mirror.on('stale', () => {});
  delayMs = 4_000;
  const startedAt = clock.now();
  await mirror.sync();
  delayMs = 60_000;
  expect(mirror.isStale).toBe(false);
  // The periodic check that began after a second is the last that succeeds.
  await after(startedAt + 7_000 - clock.now());
  expect(mirror.isStale).toBe(true);
});

it('after the cluster is restored from a backup, a mirror emits change events for exactly the keys that differ', async () => {
  await kv.set('f/same', 1);
  const backup = await cluster.backup();
  await kv.setMany(['f/a', 'f/lost'].map((key) => ({ key, value: 2 })));
  using mirror = await cluster.followingKv(follower).mirror('f/');
  recorded(mirror, 'stale');
  const [[events]] = await Promise.all([once(mirror, 'change'), cluster.restore(backup)]);
  expect(events).toMatchObject([
    { type: 'put', key: 'f/a', value: 1 },
    { type: 'delete', key: 'f/lost' },
  ]);
  expect(Object.fromEntries(mirror)).toEqual({ 'f/a': 1, 'f/same': 1 });
});

it('turns stale when its user loses read access, and catches up when access returns, despite a compaction', async () => {
  const change = (...changes) => changeAccess(cluster.nodes.get(cluster.leader), changes);
  await change(...userWith('u', ['f/', 'read']));
  using mirror = await clientWith((query) => cluster.machines.get(follower).access.as({ user: 'u' }, query)).mirror(
    'f/',
  );
  const reasons = recorded(mirror, 'stale');
  await change({ op: 'revokeRole', user: 'u', role: 'u' });
  await kv.set('f/a', 2);
  await kv.compact((await kv.set('f/a', 3)).index);
  await expect(mirror.sync()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
  expect(reasons).toMatchObject([{ code: 'RAFT_FORBIDDEN' }]);
  expect(mirror.get('f/a')).toBe(1);
  await change({ op: 'grantRole', user: 'u', role: 'u' });
  await once(mirror, 'current');
  expect(mirror.get('f/a')).toBe(3);
});

it.each([1_000, 1_000_000])('counts numeric ids from %i like other names towards maxBytes', async (first) => {
  await kv.set('ids/flag', Object.fromEntries(Array.from({ length: 1_000 }, (_, i) => [first + 30 * i, true])));
  using mirror = await kv.mirror('ids/', { maxBytes: 47_200 });
  expect(mirror.size).toBe(1);
});

it('keeps its last state while the keys exceed maxBytes', async () => {
  const tooLarge = { code: 'RAFT_LIMIT_EXCEEDED' };
  using mirror = await kv.mirror('n/', { maxBytes: 2_000 });
  const reasons = recorded(mirror, 'stale');
  await setAll(50, 1);
  await expect(mirror.sync()).rejects.toMatchObject(tooLarge);
  await expect(kv.mirror('n/', { maxBytes: 2_000 })).rejects.toMatchObject(tooLarge);
  expect(reasons).toMatchObject([tooLarge]);
  expect(mirror.size).toBe(0);
  await kv.deleteRange({ prefix: 'n/', start: 'n/1' });
  await mirror.sync();
  expect([...mirror]).toEqual([['n/0', 1]]);
  expect(mirror.isStale).toBe(false);
});

it.each(['close', 'signal', 'stop'])('ends at %s, stays readable and leaves no timer', async (way) => {
  const controller = new AbortController();
  const setTimer = vi.fn((callback, delayMs) => clock.setTimer(callback, delayMs));
  const client = new KvClient(cluster.connection(follower), { clock: { now: () => clock.now(), setTimer } });
  const mirror = await client.mirror('f/', { signal: controller.signal });
  const end = { close: mirror.close, signal: () => controller.abort(), stop: () => cluster.nodes.get(follower).stop() };
  await Promise.all([once(mirror, 'close'), end[way]()]);
  await kv.set('f/a', 2);
  await expect(mirror.sync()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  expect(mirror.get('f/a')).toBe(1);
  expect(mirror.isStale).toBe(true);
  const callbacks = setTimer.mock.calls.map(([callback]) => callback);
  expect(timersThatKeepAlive().filter(({ callback }) => callbacks.includes(callback))).toEqual([]);
});

it.each([[{ prefix: 'f/' }], ['f/', { maxBytes: 0 }], ['f/', { staleAfterMs: Number.NaN }], ['f/', { from: 1 }]])(
  'rejects the arguments %j, %j',
  (...given) => expect(kv.mirror(...given)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' }),
);
