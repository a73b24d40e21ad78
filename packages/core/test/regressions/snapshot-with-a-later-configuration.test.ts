import { expect, it } from 'vitest';
import { SnapshotStore } from '../../src/disk/snapshot-store.js';
import { memoryStorage } from '../../src/index.js';
import { emptyConfiguration } from '../../src/log/configuration.js';
import { Snapshotter } from '../../src/node/snapshots/snapshotter.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator (seed 122): while a node wrote a snapshot of its own, it was sent a newer one. That was not durable
 * yet, and the older one was published with the configuration of the newer.
 */
it('a snapshot is given up when a newer one has replaced the log while it was written', async () => {
  const storage = memoryStorage();
  await storage.open();
  const log = {
    snapshot: null as object | null,
    configurationAt: () => ({ index: 9, configuration: emptyConfiguration }),
  };
  async function* state(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('state');
    log.snapshot = { index: 9, term: 2, size: 7 };
  }
  const snapshotter = new Snapshotter(
    contextWith({
      applier: { capture: async () => ({ index: 5, term: 1, clusterTime: 0, stream: state(), async close() {} }) },
      store: new SnapshotStore(storage),
      replica: { log },
      options: { snapshotChunkBytes: 100, syncWrites: true },
      latest: () => null,
      isInUse: () => false,
      onStarted: () => {},
      onCompleted: () => {},
      onFailed: () => {},
    }),
  );
  await expect(snapshotter.take()).resolves.toMatchObject({ index: 9 });
  expect(await storage.getRange(Buffer.of(0), Buffer.of(255))).toEqual([]);
});
