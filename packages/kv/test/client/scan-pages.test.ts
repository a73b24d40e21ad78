import { RaftError } from '@raft/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { all, LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

/** A map with `count` keys, and the limits of the pages that are requested from it. */
async function filled(count: number, valueAt: (i: number) => unknown = () => 1) {
  const map = new LoneMap();
  const keys = times(count, (i) => `p/${100_000 + i}`);
  for (let at = 0; at < count; at += 100) {
    await map.apply({ type: 'txn', then: times(100, (i) => set(keys[at + i], valueAt(at + i))) });
  }
  const read = vi.spyOn(map, 'read');
  // A busy machine must not make pages seem slow.
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  return { now, map, kv: map.kv, keys, read, limits: () => read.mock.calls.map(([{ limit }]) => limit) };
}

async function take(count: number, entries: AsyncIterator<unknown>): Promise<void> {
  for (let i = 0; i < count; i++) await entries.next();
}

const firstPages = times(10, () => 100);

it('pages also grow in reverse, in a namespace and at a past revision', async () => {
  const { map, kv, keys, limits } = await filled(3_000);
  const revision = map.index;
  await kv.delete(keys[5]);
  const entries = await all(kv.namespace('p/').scan({ reverse: true, revision }));
  expect(entries.map(({ key }) => `p/${key}`)).toEqual(keys.toReversed());
  expect(limits()).toEqual([...firstPages, 1_000, 1_000]);
});

it('a scan with a limit keeps its pages', async () => {
  const { map, limits } = await filled(2_000);
  await map.keys({ limit: 100 });
  expect(limits()).toEqual(times(20, () => 100));
});

it.each([1, 101, 1_000])('a caller who stops after %i keys reads only pages of 100', async (count) => {
  const { kv, limits } = await filled(2_000);
  await take(count, kv.scan());
  expect(limits()).toEqual(firstPages.slice(0, Math.ceil(count / 100)));
});

it('large values after small ones give one page of about 256 KiB, and then pages of 100', async () => {
  const { map, keys, read } = await filled(1_400, (i) => (i < 1_000 ? 1 : 'x'.repeat(16_000)));
  expect(await map.keys()).toEqual(keys);
  const lengths = read.mock.settledResults.map(({ value: page }) => page.value.entries.length);
  expect(lengths).toEqual([...firstPages, 17, 100, 100, 100, 83]);
});

it.each([{ maxBytesTouched: 128 * 1024 }, { maxBytesTouched: 64 * 1024 }])(
  'under %o a scan gives every key, and few of its pages are rejected',
  async (limits) => {
    const { map, kv, keys, read } = await filled(5_000, () => 'x'.repeat(200));
    await kv.setLimits(limits);
    expect(await map.keys()).toEqual(keys);
    const rejected = read.mock.settledResults.filter(({ type }) => type === 'rejected');
    expect(rejected.length).toBeGreaterThan(0);
    expect(rejected.length).toBeLessThan(8);
  },
);

it('the pages of a transaction that only reads grow', async () => {
  const { kv, limits } = await filled(3_000);
  expect(await kv.transact((tx) => all(tx.scan()))).toHaveLength(3_000);
  expect(limits()).toEqual([...firstPages, 1_000, 1_000]);
});

it.each([
  { written: 0, taken: 900 },
  { written: 600, taken: 1_100 },
])('a transaction that writes $written keys and stops its scan after $taken commits', async ({ written, taken }) => {
  const { kv } = await filled(3_000);
  await kv.transact(async (tx) => {
    for (let i = 0; i < written; i++) tx.set(`a/${i}`, 1);
    await take(taken, tx.scan());
    tx.set('done', true);
  });
  expect(await kv.get('done')).toMatchObject({ value: true });
});

it.each([
  { pageMs: 600, options: {} },
  { pageMs: 30, options: { timeoutMs: 500 } },
])('pages that take $pageMs ms with $options do not grow', async ({ pageMs, options }) => {
  const { kv, now, limits } = await filled(1_500);
  now.mockImplementation(() => pageMs * limits().length);
  await all(kv.scan({}, options));
  expect(limits()).toEqual(times(15, () => 100));
});

it.each(['RAFT_TIMEOUT', 'RAFT_OVERLOADED'])('after %s of a grown page, a scan goes on in small ones', async (code) => {
  const { map, kv, keys, read, limits } = await filled(1_300);
  read.mockImplementation(async (query, options) => {
    if (query.limit > 100) throw new RaftError(code, 'too slow');
    return LoneMap.prototype.read.call(map, query, options);
  });
  expect(await map.keys()).toEqual(keys);
  expect(limits()).toEqual([...firstPages, 1_000, 100, 100, 100]);
  expect(await kv.transact((tx) => all(tx.scan()))).toHaveLength(1_300);
  await expect(map.keys({ limit: 200 })).rejects.toMatchObject({ code });
});

it('an abort ends a grown page within 100 entries', async () => {
  const { kv } = await filled(1_500);
  const controller = new AbortController();
  const entries = kv.scan({}, { signal: controller.signal });
  await take(1_050, entries);
  controller.abort();
  await expect(take(51, entries)).rejects.toBe(controller.signal.reason);
});

it('pages do not grow on a member of an earlier release, which would not bound their bytes', async () => {
  const { map, keys, read, limits } = await filled(1_300);
  read.mockImplementation(({ isGrown: _, ...query }, options) => LoneMap.prototype.read.call(map, query, options));
  expect(await map.keys()).toEqual(keys);
  expect(limits()).toEqual(times(13, () => 100));
});

it('a scan of 100,000 small keys takes at most 120 reads', { tags: ['variant'] }, async () => {
  const { map, keys, limits } = await filled(100_000);
  expect((await map.keys()).join()).toBe(keys.join());
  expect(limits().length).toBeLessThanOrEqual(120);
});

it.each([{}, { reverse: true }, { limit: 7 }])('a scan with %o shows no part of a later transaction', async (range) => {
  const { kv, keys } = await filled(300, () => 100);
  const move = (key, by) => ({ type: 'increment', key, by });
  let total = 0;
  for await (const { value } of kv.namespace('p/').scan(range)) {
    if (total === 0) await kv.txn({ then: [move(keys[0], -30), move(keys.at(-1), 30), set('p/100150a')] });
    total += value;
  }
  expect(total).toBe(30_000);
});

it('a scan can delete each key that it gives', async () => {
  const { kv } = await filled(1_500);
  for await (const { key } of kv.scan()) await kv.delete(key);
  expect(await kv.count()).toBe(0);
});

it('a scan takes its range when it is called', async () => {
  const { kv } = await filled(200);
  const range = { prefix: 'p/' };
  const entries = kv.scan(range);
  range.prefix = 'q/';
  expect(await all(entries)).toHaveLength(200);
});
