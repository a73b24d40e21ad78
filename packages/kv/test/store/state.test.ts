/**
 * What the map remembers besides its keys. Each test runs on one member, and on one that restores a snapshot before
 * each call.
 */
import { describe, expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { all, LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

class RestartingMap extends LoneMap {
  override async apply(command) {
    await this.restart();
    return super.apply(command);
  }

  override async read(query) {
    const digest = this.machine.digest();
    await this.restart();
    expect(this.machine.digest()).toBe(digest);
    return super.read(query);
  }
}

const expired = { code: 'RAFT_LEASE_EXPIRED' };
const compacted = (oldestRevision) => ({
  code: 'RAFT_COMPACTED',
  details: expect.objectContaining({ oldestRevision }),
});
const append = async ({ kv }) => (await kv.txn({ then: [{ type: 'append', prefix: 'q/', value: 1 }] })).results[0];

describe.each([
  ['a member that applies the log', LoneMap],
  ['a member that restores snapshots', RestartingMap],
])('%s', (_, Member) => {
  it('deletes a lease and its keys at the deadline, rounded up to a whole millisecond, and postpones the deadline on keepAlive', async () => {
    const map = Object.assign(new Member(), { time: 0.5 });
    const { id } = await map.kv.grant({ ttlMs: 100 });
    await map.kv.txn({ then: ['c', 'a', 'b'].map((key) => set(key, 1, { lease: id })) });
    expect(await map.kv.timeToLive(id)).toEqual({ id, ttlMs: 100, remainingMs: 100, keys: 3 });
    expect(map.machine.nextWakeTime()).toBe(101);
    map.wakeAt(100.75);
    expect(await map.kv.timeToLive(id)).toMatchObject({ remainingMs: 1 });
    await map.kv.keepAlive(id);
    map.wakeAt(200);
    expect(await map.keys()).toEqual(['a', 'b', 'c']);
    expect(map.machine.nextWakeTime()).toBe(201);
    map.wakeAt(201);
    expect(await map.keys()).toEqual([]);
    expect(await all(map.kv.leases())).toEqual([]);
    expect(map.machine.nextWakeTime()).toBeUndefined();
    expect(map.batchesFrom(map.index)[0].events.map(({ key }) => key)).toEqual(['a', 'b', 'c']);
  });

  it("rejects the use or renewal of a lease from its deadline on, even before the lease's keys have been deleted", async () => {
    const map = new Member();
    const { kv } = map;
    const { id: lease } = await kv.grant({ ttlMs: 100 });
    await kv.set('k', 1, { lease });
    map.time = 100;
    await expect(kv.keepAlive(lease)).rejects.toMatchObject({ ...expired, details: { lease } });
    for (const step of [set('new'), { type: 'append', prefix: 'q/', value: 1 }, { type: 'increment', key: 'new' }]) {
      await expect(kv.txn({ then: [{ ...step, lease }] })).rejects.toMatchObject({ ...expired, details: { lease } });
    }
    const { results } = await kv.txn({ then: [{ type: 'timeToLive', prefix: 'k' }] });
    expect(await kv.timeToLive(lease)).toBeNull();
    expect(results).toEqual([null]);
    expect(map.machine.nextWakeTime()).toBe(100);
    expect(await kv.revoke(lease)).toEqual({ existed: false, deleted: 1 });
    expect(await map.keys()).toEqual([]);
  });

  it('expires leases in the numeric order of their deadlines, not in the order in which they were created', async () => {
    const map = new Member();
    await map.kv.txn({ then: [1_000, 20, 9, 100].map((ttlMs) => set(`k${ttlMs}`, 1, { ttlMs })) });
    for (const [i, time] of [9, 20, 100, 1_000].entries()) {
      expect(await map.kv.count()).toEqual(4 - i);
      expect(map.machine.nextWakeTime()).toEqual(time);
      map.wakeAt(time);
    }
  });

  it('keeps a lease from grant() when its last key is gone, but deletes a lease created by ttlMs when its last key is gone', async () => {
    const { kv } = new Member();
    const { id } = await kv.grant({ ttlMs: 100 });
    await kv.set('granted', 1, { lease: id });
    await kv.txn({ then: [set('own', 1, { ttlMs: 50 }), set('brief', 1, { ttlMs: 50 }), set('brief')] });
    const { lease } = await kv.get('own');
    await kv.keepAlive(lease);
    await kv.set('joined', 1, { lease });
    await kv.delete('own');
    await kv.delete('granted');
    const empty = { id, ttlMs: 100, keys: 0 };
    expect(await all(kv.leases())).toEqual([empty, { id: lease, ttlMs: 50, keys: 1 }]);
    await kv.set('joined', 2);
    expect(await all(kv.leases())).toEqual([empty]);
    expect(await kv.revoke(id)).toEqual({ existed: true, deleted: 0 });
  });

  it("changes an existing key's lease on a set with a lease, whereas an increment with a lease attaches it only to a new key", async () => {
    const { kv } = new Member();
    const one = await kv.grant({ ttlMs: 100 });
    const two = await kv.grant({ ttlMs: 200 });
    await kv.txn({ then: [...['a', 'b', 'c'].map((key) => set(key, 1, { lease: one.id })), set('permanent')] });
    const increments = ['a', 'permanent', 'new'].map((key) => ({ type: 'increment', key, lease: two.id }));
    await kv.txn({ then: [...increments, set('b', 1, { lease: two.id }), set('c', 2, { lease: one.id })] });
    const leases = Object.fromEntries((await kv.range()).entries.map(({ key, lease }) => [key, lease]));
    expect(leases).toEqual({ a: one.id, b: two.id, c: one.id, new: two.id, permanent: undefined });
    const { results } = await kv.txn({ then: ['b', '', 'p', 'z'].map((prefix) => ({ type: 'timeToLive', prefix })) });
    expect(results).toMatchObject([{ id: two.id, keys: 2 }, { id: one.id, keys: 2 }, null, null]);
    expect(await kv.timeToLive(two.id)).toMatchObject({ ttlMs: 200 });
    expect(await kv.timeToLive('9')).toBeNull();
    expect(await kv.revoke(one.id)).toEqual({ existed: true, deleted: 2 });
    expect(await kv.count()).toBe(3);
  });

  it('derives the sequence number of an append from the cluster time, and does not reuse the number of a deleted key', async () => {
    const map = Object.assign(new Member(), { time: 2 });
    const first = await append(map);
    expect(first).toEqual({ key: 'q/0000000000002000', version: map.index, sequence: 2_000 });
    await map.kv.delete(first.key);
    const failing = [{ type: 'append', prefix: 'q/', value: 1 }, set('k', 1, { lease: '9' })];
    await expect(map.kv.txn({ then: failing })).rejects.toMatchObject(expired);
    expect((await append(map)).sequence).toBe(2_001);
  });

  it('returns past values with their leases, and advances the oldest readable revision when the history exceeds maxChanges', async () => {
    const map = new Member();
    const { kv } = map;
    const { index: first } = await kv.set('k', Buffer.of(0), { ttlMs: 100 });
    const entry = await kv.get('k');
    await kv.limitHistory({ maxChanges: 3 });
    await kv.limitHistory({ maxBytes: 5_000 });
    const { index: second } = await kv.delete('k');
    const { index: third } = await kv.set('k', 3);
    expect(await kv.get('k', { revision: first })).toEqual(entry);
    expect(await kv.history()).toEqual({ oldestRevision: 0, changes: 3, maxChanges: 3, maxBytes: 5_000 });
    await kv.set('k', 4);
    await kv.set('k', 5);
    expect(await kv.history()).toMatchObject({ oldestRevision: second + 1, changes: 3 });
    expect(await kv.get('k', { revision: second })).toBeNull();
    await expect(kv.get('k', { revision: second - 1 })).rejects.toMatchObject(compacted(second));
    expect(map.batchesFrom(third)[0].events.map(({ value }) => value)).toEqual([3, 4, 5]);
    expect(() => map.batchesFrom(second)).toThrow(expect.objectContaining(compacted(third)));
    await kv.limitHistory({ maxChanges: 1 });
    expect(await kv.history()).toMatchObject({ oldestRevision: third + 2, changes: 1, maxBytes: 5_000 });
  });

  it('after compact(revision), can read and watch that revision but not read earlier ones, and ignores a compaction to a lower revision', async () => {
    const map = new Member();
    const { kv } = map;
    await kv.set('k', 1);
    const { index: revision } = await kv.set('k', 2);
    await kv.set('k', 3);
    await kv.compact(revision);
    await kv.compact(1);
    expect(await kv.history()).toMatchObject({ oldestRevision: revision, changes: 2 });
    expect(map.batchesFrom(revision)[0].events).toMatchObject([{ value: 2 }, { value: 3 }]);
    expect((await kv.get('k', { revision })).value).toBe(2);
    for (const read of [kv.count('', { revision: revision - 1 }), kv.range({}, { revision: revision - 1 })]) {
      await expect(read).rejects.toMatchObject(compacted(revision));
    }
    await expect(kv.compact(map.index + 2)).rejects.toThrow('in the future');
    await kv.compact(map.index + 1);
  });

  it('counts the bytes of its history', async () => {
    const { kv } = new Member();
    await kv.limitHistory({ maxBytes: 2_500 });
    for (let i = 0; i < 6; i++) await kv.set('k', 'x'.repeat(1_000));
    expect((await kv.history()).oldestRevision).toBe((await kv.revision()) - 1);
  });

  it("keeps each limit of the cluster, and the members' quotas, until it is reset", async () => {
    const map = new Member();
    const limitsOf = async () => (await map.kv.usage()).limits;
    const defaults = await limitsOf();
    const chosen = Object.fromEntries(Object.keys(defaults).map((name, i) => [name, 70_000 + i]));
    await map.apply({ type: 'memberQuota', member: 'a', quotaBytes: 9_000, members: ['a', 'b'] });
    await map.apply({ type: 'memberQuota', member: 'b', quotaBytes: 9_001, members: ['a', 'b'] });
    for (const [name, value] of Object.entries(chosen)) await map.kv.setLimits({ [name]: value });
    expect(await limitsOf()).toEqual(chosen);
    await map.kv.setLimits(Object.fromEntries(Object.keys(chosen).map((name) => [name, null])));
    expect(await limitsOf()).toEqual({ ...defaults, quotaBytes: 9_000 });
  });

  it('accepts writes up to the exact quota, then accepts a same-size overwrite but rejects a longer value, a TTL or a rate limit key', async () => {
    const { kv } = new Member();
    await kv.set('_coordination/lock/it/1', 1, { ttlMs: 100 });
    await kv.set('k', 'xx');
    await kv.setLimits({ quotaBytes: (await kv.usage()).bytes + 1 });
    await kv.set('k', 'xxx');
    await kv.set('k', 'yyy');
    for (const write of [
      () => kv.set('k', 'xxxx'),
      () => kv.set('k', 'xxx', { ttlMs: 5 }),
      () => kv.set('_coordination/rate/it/1', 1),
    ]) {
      await expect(write()).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
    }
    expect(await kv.usage()).toMatchObject({ keys: 2, leases: 1 });
  });

  it('lets a command visit exactly maxKeysVisited keys', async () => {
    const { kv } = new Member();
    await kv.setLimits({ maxKeysVisited: 100 });
    const write = (count) => kv.txn({ then: times(count, (i) => set(`k${i}`)) });
    await expect(write(101)).rejects.toMatchObject({ code: 'RAFT_LIMIT_EXCEEDED' });
    await write(100);
    expect(await kv.count()).toBe(100);
  });

  it('records nothing for a write that changes nothing', async () => {
    const map = new Member();
    const digest = map.machine.digest();
    await map.kv.delete('absent');
    await map.kv.txn({ then: [set('brief'), { type: 'delete', key: 'brief' }] });
    expect(map.machine.digest()).toEqual(digest);
    expect((await map.kv.history()).changes).toBe(0);
  });

  it.each([true, false])(
    'stores key versions above 2^52 and long non-ASCII values without loss (upgraded: %s)',
    async (isUpgraded) => {
      const map = new Member({ isUpgraded });
      const versions = [127, 128, 16_384, 2 ** 32, 2 ** 52 + 1];
      const entries = versions.map((version, i) => ({
        key: `€${i}`,
        value: '€'.repeat(i % 3 === 0 ? 1 : 50_000),
        version,
      }));
      for (const { key, value, version } of entries) {
        await Object.assign(map, { index: version - 1 }).kv.set(key, value);
      }
      expect((await map.kv.range()).entries).toEqual(entries);
    },
  );

  it('after an upgrade, assigns etcd revisions above the existing key versions, and rejects a repeated etcd compaction', async () => {
    const map = Object.assign(new Member({ isUpgraded: false }), { index: 40 });
    await map.kv.set('old', 1);
    map.upgrade();
    const etcd = async (request) => (await map.apply({ type: 'etcd', request })).value;
    const put = { op: 'put', key: 'old', text: '2', lease: '', previous: true };
    expect(await etcd(put)).toMatchObject({ revision: 43, pairs: [{ created: 41, modified: 41, writes: 1 }] });
    map.upgrade();
    expect(await etcd(put)).toMatchObject({ revision: 44, pairs: [{ created: 41, modified: 43, writes: 2 }] });
    const compaction = { op: 'compact', revision: 43 };
    expect(await etcd(compaction)).toEqual({ revision: 44 });
    expect(await etcd(compaction)).toEqual({ failure: 'compacted' });
  });

  it('has the keys of application version 1 after the upgrade', async () => {
    const map = new Member({ isUpgraded: false });
    await map.kv.setMany([{ key: 'gone', value: 1 }]);
    await map.kv.delete('gone', { expect: { value: 1 } });
    const { version } = await map.kv.cas('old', { version: 0 }, 1);
    map.upgrade();
    const { ok, index } = await map.kv.txn({ if: [{ key: 'old', version }], then: [set('old', 2)] });
    expect(ok).toBe(true);
    expect(await map.kv.get('old', { revision: index - 1 })).toEqual({ key: 'old', value: 1, version });
  });
});

it('a digest tells members apart that differ in a key, a value, a version or a lease', async () => {
  const scripts = [
    [],
    [(kv) => kv.set('a', 1)],
    [(kv) => kv.set('b', 1)],
    [(kv) => kv.set('a', 2)],
    [(kv) => kv.delete('a'), (kv) => kv.set('a', 1)],
    [(kv) => kv.set('a', 1), (kv) => kv.delete('a')],
    [(kv) => kv.grant({ ttlMs: 5 })],
    [(kv) => kv.grant({ ttlMs: 5 }), (kv) => kv.set('a', 1)],
    [(kv) => kv.grant({ ttlMs: 5 }), (kv, { id }) => kv.set('a', 1, { lease: id })],
  ];
  const digests = new Set();
  for (const script of scripts) {
    const { kv, machine } = new LoneMap();
    let result;
    for (const step of script) result = await step(kv, result);
    digests.add(machine.digest());
  }
  expect(digests.size).toBe(scripts.length);
});

it('after a backup is restored, sequence numbers and the history start above the restored index, and a restart does not reset them', async () => {
  const map = new LoneMap();
  await append(map);
  const restoredIndex = 1_000_000;
  map.index = restoredIndex;
  await map.restart({ restoredIndex });
  expect(await map.kv.history()).toMatchObject({ oldestRevision: restoredIndex + 1, changes: 0 });
  expect((await append(map)).sequence).toBe(restoredIndex + 1);
  const digest = map.machine.digest();
  await map.restart({ restoredIndex });
  expect(await map.kv.history()).toMatchObject({ restoredRevision: restoredIndex, changes: 1 });
  expect(map.machine.digest()).toEqual(digest);
  expect(await map.kv.count('', { revision: restoredIndex })).toBe(1);
});

it('a restore keeps a key with ttlMs at application version 3, where its lease is of the same kind as a claim', async () => {
  const map = new LoneMap({ version: 3 });
  await map.kv.set('cached', 1, { ttlMs: 60_000 });
  const due = map.machine.nextWakeTime();
  map.machine.raftHooks.onRewind();
  expect(due).toBeGreaterThanOrEqual(60_000);
  expect(map.machine.nextWakeTime()).toBe(due);
});

it('at application version 3, one entry expires about 1,000 leases, and never splits those with equal deadlines', async () => {
  const map = new LoneMap({ version: 3 });
  await map.kv.txn({ then: times(999, (i) => set(`a${i}`, 1, { ttlMs: 1 + i })) });
  await map.kv.txn({ then: [1_000, 1_000, 1_001].map((ttlMs, i) => set(`b${i}`, 1, { ttlMs })) });
  map.wakeAt(5_000);
  expect(await map.keys()).toEqual(['b2']);
  expect(map.machine.nextWakeTime()).toBe(1_001);
});

it.each([
  ['at once, if it is told its index', {}],
  ['with the next entry, if it is not', { index: undefined }],
])('a member that restores a version 1 snapshot reports earlier revisions as compacted %s', async (_, context) => {
  const map = new LoneMap({ isUpgraded: false });
  await map.kv.set('k', 1);
  await map.kv.set('k', 2);
  await map.restart(context);
  if ('index' in context) await map.kv.set('k', 3);
  await expect(map.kv.get('k', { revision: 1 })).rejects.toMatchObject(compacted(2));
  expect((await map.kv.get('k', { revision: 2 })).value).toBe(2);
  expect((await map.kv.history()).oldestRevision).toBe(3);
});

it('live watches continue after a snapshot from the leader, without a gap or a repeat', async () => {
  const behind = new LoneMap();
  const leader = new LoneMap();
  const watchers = [{ key: 'k' }, { prefix: '' }].map((keys) =>
    behind.machine.openWatch(keys, { from: 0, notify() {} }),
  );
  const values = () => watchers.map((watcher) => watcher.take().events.map(({ value }) => value));
  values();
  for (const { kv } of [behind, leader]) await kv.set('k', 1);
  expect(values()).toEqual([[1], [1]]);
  await leader.kv.set('k', 2);
  await behind.machine.restore(leader.machine.snapshot(), { index: leader.index });
  expect(values()).toEqual([[2], [2]]);
});
