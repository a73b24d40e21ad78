/** What happens exactly at a limit, and to one reader or watcher because of another. */
import { describe, expect, it } from 'vitest';
import { readEtcd, writeEtcd } from '../src/etcd/index.ts';
import { bytesOf, cut } from './helpers.ts';
import { all, LoneMap, set, times } from './lone-map.ts';

const put = (key, text = '1') => ({ op: 'put', key, text, lease: '', previous: false });
const range = (more = {}) => ({
  ...{ op: 'range', key: 'a', end: 'z', limit: 0, revision: 0, order: 'none', sortBy: 'key' },
  ...{ keysOnly: false, countOnly: false, minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, ...more },
});
const txn = (success, compare = []) => ({ op: 'txn', compare, success, failure: [] });
const keysOf = (items) => items.map(({ key }) => key);
const thrownBy = (work) =>
  Promise.resolve()
    .then(work)
    .then(expect.unreachable, (error) => error);

async function limitedTo(limits) {
  const map = new LoneMap();
  await map.kv.setLimits(limits);
  return map;
}

/** A watch that has reached the end of the history. */
function liveWatch({ machine, index }, keys) {
  const watcher = machine.openWatch(keys, { from: index + 1, notify() {} });
  watcher.take();
  return watcher;
}

describe('the limits', () => {
  it('let a lease be renewed, and a value keep its size, when even the reserve is used up', async () => {
    const { kv } = new LoneMap();
    for (const name of 'ab') await kv.set(`_coordination/lock/${name}`, 'x'.repeat(600_000));
    const lease = await kv.grant({ ttlMs: 1_000 });
    await kv.set('k', 1);
    await kv.setLimits({ quotaBytes: 5_000 });
    await lease.keepAlive();
    await kv.set('k', 2);
    await expect(kv.grant({ ttlMs: 1_000 })).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
  });

  it('count nothing for a key with a ttlMs that is gone', async () => {
    const { kv } = new LoneMap();
    await kv.set('k', 1, { ttlMs: 1_000 });
    await kv.delete('k');
    expect(await kv.usage()).toMatchObject({ leases: 0, bytes: 0 });
  });

  it('end a page of leases at a thousand', async () => {
    const { kv, machine } = new LoneMap();
    for (const _ of times(1_001, String)) await kv.grant({ ttlMs: 1_000 });
    expect(machine.query({ type: 'leases' })).toHaveLength(1_000);
  });

  it('say what was too much', async () => {
    const { kv } = await limitedTo({ maxKeysVisited: 100, maxBytesTouched: 70_000 });
    await kv.set('k', 'x'.repeat(50_000));
    const gets = (count, key) => kv.txn({ then: times(count, () => ({ type: 'get', key })) });
    await expect(gets(101, 'absent')).rejects.toThrow('visit more than 100 keys');
    await expect(gets(3, 'k')).rejects.toThrow('return more than 70000 bytes');
  });

  it('count neither the characters of a string as items, nor ASCII keys that a range passes over', async () => {
    const map = await limitedTo({ maxBytesTouched: 70_000 });
    await map.kv.txn({ then: [set('doc', ['x'.repeat(5_000)]), ...times(90, (i) => set(`k${i}`.padEnd(1_000)))] });
    expect((await map.kv.txn({ if: times(4, () => ({ key: 'doc', op: '!=', value: [] })) })).ok).toBe(true);
    expect((await writeEtcd(map, txn([put('x'), range({ minModified: 1e9 })]))).succeeded).toBe(true);
  });

  it('let a wake-up end no further lease after 50,000 keys, under application version 3', async () => {
    const map = new LoneMap({ version: 3 });
    const [large, small] = [await map.kv.grant({ ttlMs: 10 }), await map.kv.grant({ ttlMs: 11 })];
    for (let i = 0; i < 50; i++)
      await map.kv.txn({ then: times(1_000, (j) => set(`${i}/${j}`, 1, { lease: large.id })) });
    await map.kv.set('last', 1, { lease: small.id });
    for (const size of [1, 0]) {
      map.wakeAt(20);
      expect(map.machine.size).toBe(size);
    }
  });

  it('stay when a wrapper of the map changes its own version', async () => {
    const map = await limitedTo({ historyMaxChanges: 50_000 });
    map.upgrade();
    expect((await map.kv.history()).maxChanges).toBe(50_000);
  });
});

describe('the history', () => {
  it('keeps its length and its latest values while both are dropped for a long time', async () => {
    const { kv } = await limitedTo({ historyMaxBytes: 4_000, historyMaxChanges: 25 });
    for (let i = 0, revision; i < 120; i++) {
      const { index } = await kv.set('k', String(i).padEnd(500));
      if (i > 0) expect(Number((await kv.get('k', { revision })).value)).toBe(i - 1);
      expect((await kv.history()).changes).toBe(Math.min(25, i + 1));
      revision = index;
    }
  });

  it("refuses a read of etcd's protocol before its start", async () => {
    const map = await limitedTo({ historyMaxChanges: 2 });
    for (const key of 'abcd') await writeEtcd(map, put(key));
    expect((await readEtcd(map, range({ revision: 2 }))).value).toEqual({ failure: 'compacted' });
    expect(keysOf((await readEtcd(map, range({ revision: 4 }))).value.pairs)).toEqual(['a', 'b', 'c']);
  });

  it('keeps a compaction of application version 2 across a snapshot', async () => {
    const map = new LoneMap({ isUpgraded: false });
    map.machine.onVersionChange({ index: ++map.index, version: 2 });
    const { index: from } = await map.kv.set('a', 1);
    const { revision } = await writeEtcd(map, put('b'));
    expect(await writeEtcd(map, { op: 'compact', revision: revision + 1 })).toEqual({ failure: 'futureRevision' });
    await writeEtcd(map, { op: 'compact', revision });
    await map.restart();
    expect(() => map.batchesFrom(from)).toThrow('compacted');
    expect(keysOf(map.batchesFrom(from + 1)[0].events)).toEqual(['b']);
  });

  it.each([
    [4, 0],
    [5, 'RAFT_COMPACTED'],
  ])('that loses %i thousand changes while a read has paused after 4,000 gives %s', async (lost, expected) => {
    const { kv, machine, index: revision } = new LoneMap();
    for (let i = 0; i < 6; i++) await kv.txn({ then: times(1_000, (j) => set(`${i}/${j}`)) });
    const slices = machine.queryInSlices({ type: 'count', prefix: '', revision });
    let next = slices.next();
    await kv.compact(revision + 1 + lost);
    const outcome = Promise.resolve().then(() => {
      while (!next.done) next = slices.next();
      return next.value;
    });
    expect(await outcome.catch(({ code }) => code)).toBe(expected);
  });

  it('counts bytes as their base64 for what a snapshot keeps', async () => {
    const map = await limitedTo({ historyMaxBytes: 4 * (1 + 1 + 4_000) });
    for (let i = 0; i < 10; i++) await map.kv.set('k', Buffer.alloc(3_000, i));
    await map.restart();
    expect((await map.kv.history()).oldestRevision).toBe(map.index - 3);
  });

  it('keeps the values of a paged read, while other reads end or have many pages', async () => {
    const { kv } = await limitedTo({ historyMaxBytes: 5 * 1024 * 1024 });
    const value = 'x'.repeat(100_000);
    const { index: revision } = await kv.txn({
      then: [set('a1', value), set('a2', value), ...times(140, (i) => set(`b${i}`))],
    });
    await kv.range({ prefix: 'a', limit: 1 });
    for (const prefix of 'ab') await all(kv.scan({ prefix, limit: 1 }, { revision }));
    for (const key of ['a2', ...times(70, () => 'other')]) await kv.set(key, 'y'.repeat(100_000));
    expect((await kv.get('a2', { revision })).value === value).toBe(true);
  });
});

describe('a watch', () => {
  it('gets no half of a revision that has lost a value, and is told where nothing is missing', async () => {
    const map = await limitedTo({ historyMaxBytes: 4_000, historyMaxChanges: 12 });
    for (const _ of times(12, String)) await map.kv.set('first', 1);
    const { index: from } = await map.kv.set('a', 1);
    await map.kv.txn({ then: [set('b'), set('c', 'x'.repeat(1_000))] });
    for (const _ of times(6, String)) await map.kv.set('c', 'y'.repeat(1_000));
    const watcher = map.machine.openWatch({ start: 'a', end: 'd' }, { from, notify() {} });
    expect(keysOf(watcher.take().events)).toEqual(['a']);
    const compacted = { code: 'RAFT_COMPACTED', details: { oldestRevision: (await map.kv.history()).oldestRevision } };
    expect(await thrownBy(() => watcher.take())).toMatchObject(compacted);
    expect(await thrownBy(() => map.batchesFrom(1))).toMatchObject(compacted);
  });

  it('of a prefix goes on when one of a key of that length ends', async () => {
    const map = new LoneMap();
    const watcher = liveWatch(map, { prefix: 'a' });
    liveWatch(map, { key: 'b' }).close();
    await map.kv.set('a1', 1);
    expect(keysOf(watcher.take().events)).toEqual(['a1']);
  });

  it("of etcd's protocol gets each change once across a snapshot", async () => {
    const [map, ahead] = [new LoneMap(), new LoneMap()];
    const cursor = (await readEtcd(map, { op: 'watches' })).value.watches.open(range(), 2, false, () => {});
    const all = liveWatch(map, { type: 'etcd' });
    cursor.take();
    for (const key of 'ab') await writeEtcd(map, put(key));
    for (const key of 'abc') await writeEtcd(ahead, put(key));
    const taken = () => [cursor, all].map((one) => keysOf(one.take().events).join(''));
    expect(taken()).toEqual(['ab', 'ab']);
    await map.machine.restore(cut(await bytesOf(ahead.machine.snapshot())), { index: ahead.index });
    expect(taken()).toEqual(['c', 'c']);
  });
});

describe("etcd's protocol", () => {
  it('sorts only one key more than the limit if no order is given, as etcd does', async () => {
    const map = new LoneMap();
    await writeEtcd(map, txn([put('a', '3'), put('b', '2'), put('c', '1')]));
    const first = async (more) =>
      (await readEtcd(map, range({ limit: 1, sortBy: 'text', ...more }))).value.pairs[0].key;
    expect(await Promise.all([{}, { order: 'ascending' }, { minCreated: 1 }].map(first))).toEqual(['b', 'c', 'c']);
  });

  it('keeps equal values in the order of their keys, and counts what a request has found', async () => {
    const map = new LoneMap();
    await writeEtcd(map, txn([put('a', '#/w=='), put('b', '#/w==')]));
    expect((await map.kv.get('a')).value).toEqual(Buffer.of(255));
    const sorted = (await readEtcd(map, range({ order: 'ascending', sortBy: 'text' }))).value;
    expect([keysOf(sorted.pairs), sorted.count]).toEqual([['a', 'b'], 2]);
    expect((await readEtcd(map, range({ countOnly: true }))).value).toMatchObject({ count: 2, more: false });
  });

  it('compares values by their order', async () => {
    const map = new LoneMap();
    await writeEtcd(map, put('k', '"b"'));
    const holds = async (is) => {
      const compare = { key: 'k', end: '', field: 'text', is, operand: '"c"' };
      return (await readEtcd(map, txn([], [compare]))).value.succeeded;
    };
    expect([await holds('<'), await holds('>')]).toEqual([true, false]);
  });

  it('watches a prefix that is not ASCII, and keeps the valid characters of a key that is not UTF-8', async () => {
    const map = new LoneMap();
    const [key, end] = ['\xf0\x9f\x92\x80', '\xf0\x9f\x92\x81'];
    const cursor = (await readEtcd(map, { op: 'watches' })).value.watches.open({ key, end }, 2, false, () => {});
    cursor.take();
    await writeEtcd(map, put(`${key}\xff`));
    expect([keysOf(cursor.take().events), await map.keys()]).toEqual([[`${key}\xff`], ['\u{1f480}\udcff']]);
  });

  it.each([0, 1.5])('rejects events from the revision %d', async (from) => {
    const read = async () => readEtcd(new LoneMap(), { op: 'events', key: 'k', end: '', from });
    await expect(read()).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
  });

  it('finds no keys for the lease 0 after a snapshot', async () => {
    const map = new LoneMap();
    await map.kv.set('k', 1);
    await map.restart();
    expect((await readEtcd(map, { op: 'leaseKeys', lease: '' })).value.keys).toEqual([]);
  });
});

it('only valid large values are attached to a command, also in nested transactions', () => {
  const { machine } = new LoneMap();
  const pathsOf = (command) => machine.attachmentsOf(command).map(({ path }) => path.join('.'));
  const base64 = 'A'.repeat(200);
  const compare = { key: 'k', end: '', field: 'text', is: '=', operand: `#${base64}` };
  expect(
    pathsOf({ type: 'etcd', request: txn([txn([put('k', `#${base64}`), put('k', `#!${base64}`)])], [compare]) }),
  ).toEqual(['request.compare.0.operand', 'request.success.0.success.0.text']);
  const steps = ['hex', 'base64'].map((encoding) => set('k', base64, { encoding }));
  expect(pathsOf({ type: 'txn', then: steps })).toEqual(['then.1.value']);
});

it.each([true, false])('a condition finds the value %s', async (value) => {
  const { kv } = new LoneMap();
  await kv.set('k', value);
  expect((await kv.txn({ if: [{ key: 'k', value }] })).ok).toBe(true);
});
