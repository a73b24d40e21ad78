import { crc32 } from 'node:zlib';
import type { SnapshotMetadata } from '@raft/base';
import { expect, it } from 'vitest';
import { SnapshotStore } from '../../src/disk/snapshot-store.js';
import { memoryStorage } from '../../src/index.js';
import { emptyConfiguration } from '../../src/log/configuration.js';
import { receivedKey, SnapshotReceiver } from '../../src/node/snapshots/receiver.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator: a chunk that was sent twice and still waited in the queue when its snapshot was complete began
 * the snapshot anew, and so removed the bytes to which the durable record was about to point.
 */
it('a follower that receives all chunks of a snapshot twice completes the snapshot once, and keeps its stored bytes', async () => {
  const storage = memoryStorage();
  await storage.open();
  const store = new SnapshotStore(storage);
  const data = Buffer.from('the whole state');
  const snapshot: SnapshotMetadata = {
    index: 7,
    term: 2,
    configuration: emptyConfiguration,
    configurationIndex: 1,
    clusterTime: 0,
    size: data.length,
    checksum: crc32(data),
    created: 0,
  };
  let completed = 0;
  const receiver = new SnapshotReceiver(
    contextWith({
      store,
      onStored: () => {},
      onComplete: () => {
        completed++;
      },
    }),
  );
  const half = data.length >> 1;
  for (const [from, to] of [
    [0, half],
    [half, data.length],
    [0, half],
    [half, data.length],
  ] as const) {
    const request = {
      type: 'snapshotRequest',
      term: 2,
      round: 0,
      snapshot,
      offset: from,
      data: data.subarray(from, to),
    } as const;
    receiver.receive({ from: 'b', request });
  }
  await new Promise((resolve) => setImmediate(resolve));
  expect(completed).toBe(1);
  expect(await store.readFrom({ key: receivedKey(snapshot), metadata: snapshot }, 0)).toEqual(data.subarray(0, half));
});
