import { expect, it } from 'vitest';
import { TestCluster, until } from '../node/support/cluster.js';

/**
 * A generator does nothing before its first bytes are asked for. The state was captured only then, when later entries
 * had been applied: after a restart they were applied to it once more.
 */
it("a snapshot() generator captures the state at the snapshot's index, although applies continue", async () => {
  await using cluster = new TestCluster(['a'], { snapshotChunkBytes: 4 });
  const node = await cluster.start('a');
  await until(() => node.isLeader);
  await node.apply({ add: 1 });
  let isTaken = false;
  const snapshot = node.snapshot().then(() => {
    isTaken = true;
  });
  await until(() => isTaken, { step: () => node.apply({ add: 1 }) });
  await snapshot;
  const { value } = await node.read('total');
  await node.stop();
  const again = await cluster.start('a');
  expect((await again.read('total')).value).toBe(value);
});
