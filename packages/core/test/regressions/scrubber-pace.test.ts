// @module-tag variant

import { expect, it, vi } from 'vitest';
import { after } from '../node/support/clock.js';
import { TestCluster } from '../node/support/cluster.js';

const firstRoundMs = 60_000;

it('the scrubber limits its rate of reads even if the records are small', async () => {
  await using cluster = await TestCluster.start(['a']);
  for (let i = 0; i < 2_000; i++) await cluster.node('a').apply({ add: 1 });
  const getRange = vi.spyOn(cluster.storages.get('a')!, 'getRange');
  await after(firstRoundMs + 1_000);
  expect(getRange.mock.calls.length).toBeGreaterThan(10);
  expect(getRange.mock.calls.length).toBeLessThan(50);
});

it('the scrubber gets to the snapshot while the log grows faster than it is read', async () => {
  await using cluster = await TestCluster.start(['a'], { scrubBytesPerSecond: 500 });
  const node = cluster.node('a');
  await node.apply({ add: 1 });
  const { index } = await node.snapshot();
  const storage = cluster.storages.get('a')!;
  const [chunk] = await storage.getRange(Buffer.from('d'), Buffer.from('e'));
  await storage.set(chunk!.key, Buffer.from('damaged'));
  await after(firstRoundMs);
  for (let i = 0; i < 1_500; i++) {
    await node.apply({ add: 1 });
    await after(100);
  }
  expect(node.stats().snapshotIndex).toBeGreaterThan(index);
});
