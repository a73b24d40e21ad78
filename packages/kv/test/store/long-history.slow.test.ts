import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bytesOf } from '../../../../tooling/vitest/kv-machine.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

const MiB = 1024 * 1024;
const compacted = { code: 'RAFT_COMPACTED' };
const eventsOf = (map, from, keys) =>
  map.batchesFrom(from, keys).flatMap(({ events }) => events.map(({ value }) => value));

/** Keeps 5 MiB of values. `churn` overwrites other keys with twice as much. */
async function listed(value = 'old') {
  const map = new LoneMap();
  map.machine.configure({ history: { maxBytes: 5 * MiB } });
  const { index: revision } = await map.kv.txn({ then: [set('list/a', value), set('list/b', value)] });
  const churn = async (length) => {
    const large = 'x'.repeat(length);
    for (let i = 0; i < (10 * MiB) / length; i++) await map.kv.set(`other/${i % 2}`, large);
  };
  return { map, kv: map.kv, revision, churn };
}

describe('writes to other keys', () => {
  it('do not make reads or watches of unchanged keys at a past revision fail as compacted, even after a restart from a snapshot', async () => {
    const { map, kv, revision, churn } = await listed();
    await churn(500_000);
    for (const _ of ['before', 'after']) {
      expect(await map.keys({ prefix: 'list/', limit: 1 }, { revision })).toEqual(['list/a', 'list/b']);
      expect(await kv.count('other/', { revision: revision + 1 })).toBe(1);
      expect(eventsOf(map, revision, { prefix: 'list/' })).toEqual(['old', 'old']);
      await expect(kv.get('other/0', { revision: revision + 1 })).rejects.toMatchObject(compacted);
      expect(() => eventsOf(map, revision, { prefix: 'other/' })).toThrow('compacted');
      expect((await bytesOf(map.machine.snapshot())).length).toBeLessThan(5.5 * MiB);
      await map.restart();
    }
  });

  it("with large values do not evict a key's small past value from the history", async () => {
    const { map, kv, revision, churn } = await listed();
    await kv.set('list/b', 'new');
    await churn(500_000);
    expect((await kv.get('list/b', { revision })).value).toBe('old');
    expect(eventsOf(map, revision, { key: 'list/b' })).toEqual(['old', 'new']);
  });

  it('do not evict large past values from the history while an unfinished paged read or a paused watch still needs them', async () => {
    const value = 'o'.repeat(100_000);
    const { map, kv, revision, churn } = await listed(value);
    const { next } = await kv.range({ prefix: 'list/', limit: 1 });
    const paused = map.machine.openWatch({ key: 'own' }, { from: revision + 1, notify() {} });
    paused.take();
    for (const step of [set('own', value), set('own', 'new'), set('list/b', 'new')]) await kv.txn({ then: [step] });
    await churn(100_000);
    expect((await kv.range({ prefix: 'list/', after: next }, { revision })).entries[0].value === value).toBe(true);
    expect(paused.take().events.map((event) => event.value.length)).toEqual([100_000, 3]);
    await expect(kv.get('own', { revision: revision + 1 })).rejects.toMatchObject(compacted);
  });

  it('compact a past revision only after five minutes, even with more changes than a snapshot keeps', async () => {
    const { map, kv, revision } = await listed();
    for (let second = 0; second < 300; second++) {
      map.time = second * 1_000;
      await kv.txn({ then: times(100, (i) => set(`other/${i}`, second)) });
    }
    expect(await map.keys({ prefix: 'list/' }, { revision })).toHaveLength(2);
    map.time = 310_000;
    await kv.set('other/0', 0);
    await expect(kv.range({ prefix: 'list/' }, { revision })).rejects.toMatchObject(compacted);
    map.time = 1e9;
    await kv.set('other/0', 0);
    expect((await kv.history()).changes).toBeGreaterThan(19_900);
  });
});

it('an upgrade from version 2 keeps a configured history limit, and gives the unset limit its new default', async () => {
  const map = new LoneMap({ isUpgraded: false });
  map.machine.onVersionChange({ index: ++map.index, version: 2 });
  await map.kv.limitHistory({ maxChanges: 50 });
  map.upgrade();
  await map.restart();
  expect(await map.kv.history()).toMatchObject({ maxChanges: 50, maxBytes: 64 * MiB });
});

it('a read or watch of a past revision is either correct or fails as compacted, whatever the history has dropped', async () => {
  const step = fc.record({
    key: fc.constantFrom('a', 'b', 'c', 'd'),
    length: fc.constantFrom(-1, 1, 300, 2_000),
    restarts: fc.nat(12),
  });
  const outcomes = new Set();
  const check = (actual, expected) => {
    try {
      expect(actual()).toEqual(expected);
      outcomes.add('right');
    } catch (error) {
      expect(error).toMatchObject(compacted);
      outcomes.add('compacted');
    }
  };
  const property = fc.property(fc.array(step, { minLength: 10, maxLength: 40 }), async (steps) => {
    const map = new LoneMap();
    await map.kv.setLimits({ historyMaxBytes: 4_000, historyMaxChanges: 25 });
    const state = new Map();
    const states = new Map();
    const events = [];
    for (const [i, { key, length, restarts }] of steps.entries()) {
      const value = length < 0 ? undefined : String(i).padEnd(length);
      const { index, existed } = await (value === undefined ? map.kv.delete(key) : map.kv.set(key, value));
      if (value !== undefined || existed) events.push({ key, value, index });
      states.set(index, new Map(state.set(key, value)));
      if (restarts === 0) await map.restart();
    }
    const { oldestRevision } = await map.kv.history();
    for (const [revision, past] of states) {
      for (const key of past.keys()) {
        const watched = events
          .filter((event) => event.key === key && event.index >= revision)
          .map(({ value }) => value);
        check(() => map.machine.query({ type: 'get', key, revision })?.value, past.get(key));
        check(() => eventsOf(map, revision, { key }), watched);
        if (revision >= oldestRevision) expect(eventsOf(map, revision, { key })).toEqual(watched);
      }
    }
  });
  await fc.assert(property, { numRuns: 30, seed: 47 });
  expect(outcomes.size).toBe(2);
});
