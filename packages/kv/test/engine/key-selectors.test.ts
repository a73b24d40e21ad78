import { describe, expect, it } from 'vitest';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

describe('the keys of a prefix, a start and an end', () => {
  it('are scanned after a cursor, and a full last page has no cursor', async () => {
    const map = new LoneMap();
    await map.kv.txn({ then: ['a', 'b', 'c'].map((key) => set(key)) });
    expect(await map.keys({ after: 'a' })).toEqual(['b', 'c']);
    expect(await map.keys({ after: 'b', reverse: true })).toEqual(['a']);
    expect((await map.kv.range({ limit: 3 })).next).toBeNull();
    expect((await map.kv.range({ limit: 2 })).next).toBe('b');
  });

  const keys = ['a', 'a\0', 'aa', 'ab', 'ab\uffff', 'ab\uffff\uffff', 'ac', 'b', 'ba', '\uffff', '\uffffa'];

  const bounds = [undefined, '', 'a', 'ab', 'ab\uffff', 'ac', 'b', '\uffff'];

  const selectors = bounds.flatMap((prefix) =>
    bounds.flatMap((start) => bounds.map((end) => ({ prefix, start, end }))),
  );

  const within = ({ prefix = '', start = '', end }) =>
    keys.filter((key) => key.startsWith(prefix) && key >= start && (end === undefined || key < end));

  it('are the same for reads, live watches, past watches and deletions', { tags: ['variant'] }, async () => {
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
      const found = within(selector);
      const left = keys.filter((key) => !within(selector).includes(key));
      const actual = [watched, now, await reads({ revision }), deleted, await map.keys()];
      const read = [found, found, found.length];
      expect(JSON.stringify({ selector, actual })).toBe(
        JSON.stringify({ selector, actual: [[found, found], read, read, found.length, left] }),
      );
    }
  });
});

it('closing one of several watches on the same key or prefix stops notifications for that watch only', async () => {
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
  expect(await kv.count({ start: 'c' })).toBe(3);
  expect(pages).toEqual(['cd', 'bc', 'dc']);
  expect(results).toEqual([4, { deleted: 1 }, { deleted: 1 }]);
});

it('a read at a past revision includes keys that were deleted later, in key order, and excludes keys that were added later', async () => {
  const map = new LoneMap();
  const { index: revision } = await map.kv.txn({ then: [...'hbgaecf'].map((key) => set(key, key)) });
  await map.kv.txn({ then: [...[...'gahbe'].map((key) => ({ type: 'delete', key })), set('d'), set('f')] });
  const past = async (range) => (await map.keys(range, { revision })).join('');
  expect(await past({})).toBe('abcefgh');
  expect(await past({ reverse: true })).toBe('hgfecba');
  expect(await past({ start: 'b', end: 'f' })).toBe('bce');
  const counts = [{}, { start: 'b', end: 'f' }, { end: 'c' }].map((keys) => map.kv.count(keys, { revision }));
  const entries = ['e', 'f', 'd'].map((key) => map.kv.get(key, { revision }));
  expect(await Promise.all([...counts, ...entries])).toMatchObject([7, 3, 2, { value: 'e' }, { value: 'f' }, null]);
});
