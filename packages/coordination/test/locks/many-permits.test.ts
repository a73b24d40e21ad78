import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { semaphore } from '../../src/index.ts';

it('a waiter for one of many permits notices that its key was removed, and joins again', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const enter = () => semaphore(kv, 'pool', { permits: 17 });
  const held = await Promise.all(Array.from({ length: 17 }, enter));
  const waiting = enter();
  await after(50);
  const last = async () => (await kv.range({ prefix: '_coordination/semaphore/pool/' })).entries.at(-1).key;
  const removed = await last();
  await kv.delete(removed);
  await after(1_000);
  expect((await last()) > removed).toBe(true);
  await held[0].release();
  expect((await waiting).isHeld()).toBe(true);
});
