import { describe, expect, it } from 'vitest';
import { directOnly } from '../../../../tooling/vitest/forms.ts';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';

const many = (count, key = 'k') => Array.from({ length: count }, (_, value) => ({ key, value }));
const valuesOf = async (watch, count) => (await take(watch, count)).map(({ value }) => value);

describe('a watch', () => {
  it('begins with the current entries if asked to', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await kv.setMany(Array.from({ length: 1_001 }, (_, value) => ({ key: `k/${1_000 + value}`, value })));
    const [all, one, none] = [{ prefix: 'k/' }, { key: 'k/1000' }, { key: 'k/100' }].map((keys) =>
      kv.watch({ ...keys, initial: true }),
    );
    expect(await valuesOf(all, 1_001)).toEqual([...Array(1_001).keys()]);
    expect(await valuesOf(one, 1)).toEqual([0]);
    await kv.set('k/100', 'new');
    expect(await valuesOf(all, 1)).toEqual(['new']);
    expect(await valuesOf(none, 1)).toEqual(['new']);
  });

  directOnly('a client buffers batches for a slow reader')(
    'that is slow catches up from the history, and fails once that is compacted',
    async () => {
      await using cluster = await KvCluster.start(['a']);
      const kv = cluster.kv();
      const [slow, slower, idle] = [kv.watch({ key: 'k' }), kv.watch({ key: 'k' }), kv.watch({ key: 'other' })];
      const other = valuesOf(idle, 1);
      await Promise.all([take(slow, 1), take(slower, 1), kv.set('k', 'first')]);
      // Together the two watches exceed the member's limit on buffered changes.
      const large = [...Array(40).keys()].map((i) => String(i).padEnd(900_000));
      for (const value of large) await kv.set('k', value);
      await kv.setMany(many(1_000));
      expect((await valuesOf(slower, 40)).every((value, i) => value === large[i])).toBe(true);
      for (const value of large) await kv.set('k', value);
      await kv.setMany(many(1_000));
      await kv.limitHistory({ maxChanges: 10 });
      const { oldestRevision, changes } = await kv.history();
      await expect(slow.next()).rejects.toMatchObject({ code: 'RAFT_COMPACTED', details: { oldestRevision } });
      await kv.set('other', 'seen');
      expect(await other).toEqual(['seen']);
      expect(changes).toBe(10);
      expect(await valuesOf(kv.watch({ key: 'k', from: oldestRevision + 1 }), 1)).toEqual([991]);
    },
  );

  it.each([
    ['small', 50_000, 200],
    ['large', 30, 900_000],
  ])('that keeps reading gets a burst of %s values that is larger than the history', async (_, count, size) => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const events = take(kv.watch({ key: 'k' }), count);
    const written = await kv.setMany(Array(count).fill({ key: 'k', value: 'x'.repeat(size) }));
    expect((await events).map(({ version }) => version)).toEqual(written.map(({ value }) => value.version));
    expect((await cluster.nodes.get('a').snapshot()).bytes).toBeLessThan(6 * 1024 * 1024);
  });
});
