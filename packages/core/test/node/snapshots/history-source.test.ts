import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { readThrough } from '../../../src/disk/snapshot-format.js';
import { withBackup } from '../../../src/offline/backup-format.js';
import { readPast } from '../../../src/offline/history-format.js';
import { TestCluster } from '../support/cluster.js';

it('the history has no entry that is stored but not committed, because another leader may replace it', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await leader.barrier();
  await leader.snapshot();
  const { index: committed } = await leader.apply({ add: 1 });
  for (const node of cluster.nodes.values()) if (node !== leader) await node.stop({ graceful: false });
  await expect(leader.apply({ add: 2 }, { timeoutMs: 100 })).rejects.toThrow();
  expect(leader.stats().lastLogIndex).toBeGreaterThan(committed);

  const chunks: Uint8Array[] = [];
  for await (const chunk of leader.history({ onSnapshot() {}, isFull: () => false })) {
    if (chunk.length === 0) break;
    chunks.push(chunk);
  }
  const past = await withBackup(Readable.from(chunks), async (open) => {
    await readThrough(open.snapshot);
    return readPast(open);
  });
  expect(past.index).toBe(committed);
});
