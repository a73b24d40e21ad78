import { describe, expect, it } from 'vitest';
import { bytesOf, cut } from '../../../../tooling/vitest/kv-machine.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { all, LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { readEtcd, writeEtcd } from '../../src/etcd/index.ts';
import { keysOf, limitedTo, put, range } from '../support/requests.ts';

const thrownBy = (work) =>
  Promise.resolve()
    .then(work)
    .then(expect.unreachable, (error) => error);

/** A watch that has reached the end of the history. */
function liveWatch({ machine, index }, keys) {
  const watcher = machine.openWatch(keys, { from: index + 1, notify() {} });
  watcher.take();
  return watcher;
}

describe('the history', () => {
  it('keeps historyMaxChanges changes and the latest values while writes keep evicting older ones', async () => {
    const { kv } = await limitedTo({ historyMaxBytes: 4_000, historyMaxChanges: 25 });
    for (let i = 0, revision; i < 120; i++) {
      const { index } = await kv.set('k', String(i).padEnd(500));
      if (i > 0) expect(Number((await kv.get('k', { revision })).value)).toBe(i - 1);
      expect((await kv.history()).changes).toBe(Math.min(25, i + 1));
      revision = index;
    }
  });

  it('answers an etcd read with a compaction error if the revision is older than the changes that it still keeps', async () => {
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
  ])(
    'loses its oldest %i thousand changes while a count at a past revision is paused after 4,000 changes: the count gives %s',
    async (lost, expected) => {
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
    },
  );

  it('counts binary values at their base64 size when it limits what a snapshot keeps', async () => {
    const map = await limitedTo({ historyMaxBytes: 4 * (1 + 1 + 4_000) });
    for (let i = 0; i < 10; i++) await map.kv.set('k', Buffer.alloc(3_000, i));
    await map.restart();
    expect((await map.kv.history()).oldestRevision).toBe(map.index - 3);
  });

  it('keeps the old values that an unfinished paged read needs, even after other scans at the same revision have finished', async () => {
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
  it('fails with RAFT_COMPACTED and the oldest complete revision, instead of delivering an incomplete revision', async () => {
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

  it('on a prefix still gets events after another watch, on a key as long as that prefix, is closed', async () => {
    const map = new LoneMap();
    const watcher = liveWatch(map, { prefix: 'a' });
    liveWatch(map, { key: 'b' }).close();
    await map.kv.set('a1', 1);
    expect(keysOf(watcher.take().events)).toEqual(['a1']);
  });

  it("of etcd's protocol gets each change once across a snapshot", async () => {
    const map = new LoneMap();
    const ahead = new LoneMap();
    const cursor = (await readEtcd(map, { op: 'watches' })).value.watches.open(range(), 2, false, () => {});
    cursor.take();
    for (const key of 'ab') await writeEtcd(map, put(key));
    for (const key of 'abc') await writeEtcd(ahead, put(key));
    const taken = () => keysOf(cursor.take().events).join('');
    expect(taken()).toEqual('ab');
    await map.machine.restore(cut(await bytesOf(ahead.machine.snapshot())), { index: ahead.index });
    expect(taken()).toEqual('c');
  });
});
