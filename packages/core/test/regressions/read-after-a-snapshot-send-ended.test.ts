import { expect, it } from 'vitest';
import type { StoredSnapshot } from '../../src/disk/snapshot-store.js';
import { SnapshotSender } from '../../src/node/snapshots/sender.js';
import { capabilities } from '../node/support/capabilities.js';
import { contextWith } from '../node/support/context.js';

/** Found by the simulator: leadership ended while a chunk was being read, the snapshot was replaced, and the read failed. */
it('a failed read of a snapshot chunk stops the node only if that snapshot is still being sent', async () => {
  const failures: unknown[] = [];
  let fail = (): void => {};
  const snapshot = { key: {}, metadata: { index: 5, size: 10 } } as unknown as StoredSnapshot;
  const sender = new SnapshotSender(
    contextWith({
      capabilities,
      replica: { term: 1, leadership: null },
      store: { reader: () => () => new Promise((_, reject) => (fail = () => reject(new Error('gone')))) },
      clock: { now: () => 0, setTimer: () => ({ cancel: () => {} }) },
      logger: { info: () => {} },
      options: { electionTimeoutMaxMs: 1_000 },
      readers: { add: () => {}, leave: () => {} },
      onFailure: (error: unknown) => failures.push(error),
    }),
  );
  const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  sender.start('b', snapshot);
  await settled();
  sender.stopAll();
  fail();
  await settled();
  expect(failures).toEqual([]);
  sender.start('b', snapshot);
  await settled();
  fail();
  await settled();
  expect(failures).toHaveLength(1);
});
