import { expect, it } from 'vitest';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';

async function fill(kv, count, keyOf) {
  for (let from = 0; from < count; from += 100) {
    const then = Array.from({ length: 100 }, (_, i) => ({ type: 'set', key: keyOf(from + i), value: 1 }));
    await kv.txn({ then });
  }
}

it("the sizes query breaks the map's quota usage down by prefix, large key and queue", async () => {
  const { kv } = new LoneMap();
  await fill(kv, 100, (i) => `user:${i}`);
  await kv.set('big', 'x'.repeat(200_000));
  for (const key of ['team/A', 'team/z']) await kv.set(key, 1);
  await kv.namespace('team/').txn({ then: [{ type: 'push', queue: 'a/b', value: 'x'.repeat(100_000) }] });
  const sizes = await kv.commands.sizes('');
  expect(sizes.parts).toMatchObject([
    { kind: 'key', name: 'big', keys: 1 },
    { kind: 'queue', queue: { queue: 'a/b', namespace: 'team/' } },
    { kind: 'prefix', name: 'user:', keys: 100 },
    { kind: 'prefix', name: 'team/', keys: 2 },
  ]);
  const { keys, bytes } = await kv.usage();
  expect(sizes).toMatchObject({ keys, bytes, rest: { keys: 0, bytes: 0 } });
  expect(await kv.commands.sizes('user:')).toMatchObject({ bytes: sizes.parts[2].bytes, rest: { keys: 90 } });
  expect((await kv.namespace('team/').commands.sizes('')).bytes).toBe(sizes.parts[1].bytes + sizes.parts[3].bytes);
});

it('the sizes query yields every few thousand keys, and is not affected by keys that are deleted while it runs', async () => {
  const { kv, machine } = new LoneMap();
  await fill(kv, 20_000, (i) => `k/${i}`);
  const slices = machine.queryInSlices({ type: 'sizes', prefix: '' });
  let step = slices.next();
  let pauses = 0;
  for (; !step.done; step = slices.next()) await kv.delete(`k/${9_999 - pauses++}`);
  expect(pauses).toBeGreaterThanOrEqual(5);
  expect(step.value.parts).toMatchObject([{ name: 'k/', keys: 20_000 }]);
  expect(() => machine.query({ type: 'sizes' })).toThrow('prefix must be a string');
});
