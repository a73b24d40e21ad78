// @module-tag variant

import { expect, it } from 'vitest';
import { TestCluster, until } from '../node/support/cluster.js';

/**
 * The log behind a snapshot was removed in one batch. After a night of single writes these are hundreds of thousands of
 * records, for which a synchronous driver of SQLite blocked the event loop, and with it the heartbeats.
 */
it('compaction removes a long log in several batches', async () => {
  await using cluster = new TestCluster(['a'], { trailingLogs: 0, snapshotThreshold: 0 });
  const node = await cluster.start('a');
  await until(() => node.isLeader);
  const ends = [0];
  node.on('log.compacted', ({ data }) => ends.push(data.to));
  for (let batch = 0; batch < 20; batch++) await node.applyMany(Array.from({ length: 1_000 }, () => ({ add: 1 })));
  const { index } = await node.snapshot();
  await until(() => ends.at(-1) === index);
  const parts = ends.slice(1).map((end, i) => end - ends[i]!);
  expect(Math.max(...parts)).toBeLessThan(10_000);
  expect(node.stats().firstLogIndex).toBe(index + 1);
});
