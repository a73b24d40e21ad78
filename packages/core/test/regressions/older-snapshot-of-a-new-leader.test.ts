import { crc32 } from 'node:zlib';
import type { SnapshotMetadata } from '@raft/base';
import { expect, it } from 'vitest';
import { SnapshotStore } from '../../src/disk/snapshot-store.js';
import { memoryStorage } from '../../src/index.js';
import { emptyConfiguration } from '../../src/log/configuration.js';
import { SnapshotReceiver } from '../../src/node/snapshots/receiver.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator: a node had received half of a snapshot when its sender lost leadership. The new leader had only
 * an older snapshot, whose chunks were ignored forever.
 */
it('a follower abandons a partial snapshot of the former leader for an older snapshot of the new leader', async () => {
  const storage = memoryStorage();
  await storage.open();
  const complete: number[] = [];
  const receiver = new SnapshotReceiver(
    contextWith({
      store: new SnapshotStore(storage),
      onStored: () => {},
      onComplete: (_, { index }) => complete.push(index),
    }),
  );
  const data = Buffer.from('state');
  const at = (index: number): SnapshotMetadata => ({
    index,
    term: 1,
    configuration: emptyConfiguration,
    configurationIndex: 1,
    clusterTime: 0,
    size: data.length,
    checksum: crc32(data),
    created: 0,
  });
  const offer = (from: string, term: number, index: number, bytes: Buffer): void =>
    receiver.receive({
      from,
      request: { type: 'snapshotRequest', term, round: 0, snapshot: at(index), offset: 0, data: bytes },
    });
  const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  offer('b', 2, 20, data.subarray(0, 2));
  offer('b', 2, 10, data);
  await settled();
  expect(complete).toEqual([]);
  offer('c', 3, 10, data);
  await settled();
  expect(complete).toEqual([10]);
});
