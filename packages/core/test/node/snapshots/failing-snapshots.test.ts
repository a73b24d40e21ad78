import { expect, it } from 'vitest';
import { snapshotDataEnd, snapshotDataStart } from '../../../src/disk/keys.js';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

class Unwritable extends Counter {
  override async *snapshot(): AsyncGenerator<Uint8Array> {
    yield* super.snapshot();
    throw new Error('there is no room');
  }
}

it('a snapshot that fails leaves nothing behind, and is not tried again at every entry', async () => {
  const options = { snapshotThreshold: 5, snapshotMinBytes: 0, snapshotChunkBytes: 10 };
  await using cluster = await TestCluster.start([], options);
  const node = await cluster.start('a', {
    peers: [{ id: 'a', address: 'memory', port: 98 }],
    stateMachine: new Unwritable(),
  });
  let attempts = 0;
  node.on('snapshot.started', () => attempts++);
  for (let i = 0; i < 50; i++) await node.apply({ add: 1 });
  await after(100);
  expect(attempts).toBe(1);
  expect(await cluster.storages.get('a')!.getRange(snapshotDataStart, snapshotDataEnd)).toEqual([]);
  await after(10_000);
  await node.apply({ add: 1 });
  await after(100);
  expect(attempts).toBe(2);
});
