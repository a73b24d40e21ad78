import { describe, expect, it } from 'vitest';
import { drawBelow, seededRandom } from '../../../../../tooling/vitest/random.ts';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { KvClient } from '../../../src/index.ts';
import { alone, entriesOf, fill, keysIn, numbered, valueAt } from './transact-setup.ts';

it('range, scan and count inside a transaction include its uncommitted writes, and match the map after the commit', async () => {
  await using cluster = await alone();
  const random = seededRandom(1);
  const key = () => `k${drawBelow(random, 12)}`;
  const steps = [
    () => ({ type: 'set', key: key(), value: 7 }),
    () => ({ type: 'delete', key: key() }),
    () => ({ type: 'increment', key: key(), by: 2 }),
    () => ({ type: 'deleteRange', start: key(), end: key() }),
  ];
  const plain = ({ entries, next }) => [entries.map((entry) => [entry.key, entry.value]), next];
  for (let round = 0; round < 60; round++) {
    const kv = cluster.kv().namespace(`${round}/`);
    await fill(kv, Array.from({ length: 8 }, key));
    const range = { limit: 1 + drawBelow(random, 5), reverse: random() < 0.5, ...(random() < 0.5 && { after: key() }) };
    const read = async (map) => [
      plain(await map.range(range)),
      await keysIn(map.scan(range)),
      await map.count(),
      await map.count('k1'),
    ];
    const seen = await kv.transact((tx) => {
      for (let i = 0; i < 4; i++) tx.add(steps[drawBelow(random, steps.length)]());
      return read(tx);
    });
    expect(seen).toEqual(await read(kv));
  }
});

it('tx.scan does not return keys that its loop adds, and tx.count may exceed the limit on keys read', async () => {
  await using cluster = await alone();
  const kv = cluster.kv();
  await fill(kv, numbered(1_100));
  const count = await kv.transact(async (tx) => {
    for await (const { key } of tx.scan({ start: 'p/1980' })) tx.set(`p/copy/${key}`, 0);
    return tx.count('p/');
  });
  expect([count, await kv.count('p/')]).toEqual([1_220, 1_220]);
});

describe('under contention', () => {
  const add = (kv, key) => kv.update(key, (value = 0) => value + 1);

  it('processes with a higher latency to the leader still get a share of the commits on a contended key', async () => {
    await using cluster = await alone();
    const node = cluster.connection();
    const delayed =
      (call, ms) =>
      async (...args) => {
        await after(ms);
        try {
          return await node[call](...args);
        } finally {
          await after(ms);
        }
      };
    const far = (ms) => new KvClient({ apply: delayed('apply', ms), read: delayed('read', ms) }, { clock });
    const [until, before, commits] = [clock.now() + 6_000, entriesOf(cluster), [0, 0, 0]];
    const caller = async (kv, process) => {
      for (; clock.now() < until; commits[process]++) await add(kv, 'hot');
    };
    const processes = [far(1), far(1.5), far(1.5)];
    await Promise.all(Array.from({ length: 64 }, (_, i) => caller(processes[i % 3], i % 3)));
    const total = await valueAt(cluster.kv(), 'hot');
    expect(commits.reduce((a, b) => a + b)).toBe(total);
    expect(Math.min(...commits)).toBeGreaterThan(total / 25);
    expect((entriesOf(cluster) - before) / total).toBeLessThan(2);
  });
});
