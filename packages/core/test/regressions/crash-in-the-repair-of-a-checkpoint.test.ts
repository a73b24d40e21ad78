import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { DurableLog } from '../../src/disk/durable-log.js';
import { StoredStateReader } from '../../src/disk/load.js';
import { SnapshotStore } from '../../src/disk/snapshot-store.js';
import { memoryStorage } from '../../src/index.js';

const bytesOf = (version: number) => Buffer.concat([Buffer.of(version), Buffer.alloc(20)]);

/** Loads a store whose pointer describes `expected`, and whose chunks hold `stored`. */
async function load(expected: Buffer, stored: Buffer, fields: object, machineApplied: number) {
  const storage = memoryStorage();
  await storage.open();
  const snapshots = new SnapshotStore(storage);
  const key = { origin: 'received', index: 9, term: 2 } as const;
  const metadata = { index: 9, term: 2, size: expected.length, checksum: crc32(expected) };
  await snapshots.putChunk(key, 0, stored);
  await snapshots.publish({ key, metadata, ...fields }, true);
  const parts = { storage, snapshots, durable: new DurableLog(storage, true), logCacheBytes: 0, lostWrites: false };
  return new StoredStateReader({ ...parts, machineApplied }).read();
}

/**
 * Found by the simulator: the leader's snapshot had the key of the corrupt checkpoint that it was to replace. After a
 * crash, the node took its first byte for a newer format of checkpoints, and refused to start.
 */
describe.each([
  ['checkpoint', 4, 3, { stateBytes: 1 }, 9],
  ['snapshot', 3, 4, {}, 9],
  ['snapshot that must be restored', 3, 4, {}, 0],
])('a %s', (_, version, otherVersion, fields, applied) => {
  it.each([10, 21])('is corrupt if %i bytes of the other kind have replaced it', async (length) => {
    const state = await load(bytesOf(version), bytesOf(otherVersion).subarray(0, length), fields, applied);
    expect(state).toMatchObject({ snapshot: null, damaged: ['snapshot 9'] });
  });

  it('is rejected if it is intact and has a newer format', async () => {
    await expect(load(bytesOf(99), bytesOf(99), fields, applied)).rejects.toMatchObject({
      code: 'RAFT_UNSUPPORTED_VERSION',
    });
  });
});
