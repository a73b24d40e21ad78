import { DatabaseSync } from 'node:sqlite';
import type { StorageConfig } from '@raft/config';
import { expect, vi } from 'vitest';
import { Cluster } from '../support/cluster.js';
import { filesOf } from '../support/storage-files.js';
import { WatchedStorage } from '../support/watched-storage.js';
import { handedOn, type Observation, type Observations, shownBy } from './observation.js';

const MiB = 1_024 * 1_024;

/** SQLite is told so when the file is opened. */
const pragma = (sqlite: StorageConfig['sqlite'], statement: string): Observation => [
  `SQLite is told "${statement}"`,
  async () => {
    const exec = vi.spyOn(DatabaseSync.prototype, 'exec');
    await filesOf({ sqlite: { worker_thread: 'never', ...sqlite } });
    expect(exec.mock.calls.join()).toContain(statement);
  },
];

export const storage: Observations<Omit<StorageConfig, 'sqlite' | 'level' | 'rocksdb' | 'lmdb' | 'postgres'>> = {
  type: [
    'the files are those of the store that it names, or of its kin',
    async () => {
      expect(await filesOf({ type: 'sqlite' })).toContain('raft.db');
      expect(await filesOf({ type: 'level' })).toContain('CURRENT');
      expect(await filesOf({ type: 'badger' })).toContain('CURRENT');
      expect(await filesOf({ type: 'pebble' })).toContain('IDENTITY');
      expect(await filesOf({ type: 'boltdb' })).toContain('raft.lmdb');
      expect(await filesOf({ type: 'memory' })).toEqual([]);
    },
  ],
  path: shownBy(['config/test/create-node.test.ts', "expect(existsSync(join(directory, 'raft.db'))).toBe(true)"]),
  disk_reserve: handedOn(
    { storage: { disk_reserve: '7MiB' } },
    ['node.diskReserveBytes', 7 * MiB],
    ['core/test/node/limits/disk-reserve.slow.test.ts', 'the size of the reserve follows diskReserveBytes'],
  ),
  sync_writes: [
    'writes wait for the disk',
    async () => {
      for (const sync_writes of [true, false]) {
        const store = new WatchedStorage();
        const leader = await (await Cluster.of(1, { storage: { sync_writes } }, { storage: store })).leader();
        const before = store.writes.length;
        await leader.apply(1);
        expect(store.writes.slice(before).some(({ sync }) => sync)).toBe(sync_writes);
      }
    },
  ],
  max_batch_size: [
    'no write has more entries',
    async () => {
      const store = new WatchedStorage();
      // The records of the replay check would count as writes.
      const settings = { storage: { max_batch_size: 2 }, raft: { check_replay: false } };
      const leader = await (await Cluster.of(1, settings, { storage: store })).leader();
      await leader.apply(0);
      const before = store.writes.length;
      await leader.applyMany([1, 2, 3, 4, 5, 6]);
      expect(store.writes.length - before).toBe(3);
    },
  ],
  max_batch_delay: handedOn(
    { storage: { max_batch_delay: 7 } },
    ['node.maxBatchDelayMs', 7],
    ['core/test/node/config/options.test.ts', 'batches the commands that arrive during the delay into one write'],
  ),
  compact_on_start: [
    'the store is compacted before the node uses it',
    async () => {
      for (const compact_on_start of [true, false]) {
        const compact = vi.fn(async () => {});
        const store = Object.assign(new WatchedStorage(), { compact });
        await Cluster.of(1, { storage: { compact_on_start } }, { storage: store });
        expect(compact).toHaveBeenCalledTimes(compact_on_start ? 1 : 0);
      }
    },
  ],
};

export const sqlite: Observations<NonNullable<StorageConfig['sqlite']>> = {
  driver: handedOn(
    { storage: { sqlite: { driver: 'sqlite3' } } },
    ['storage.sqlite.driver', 'sqlite3'],
    ['storage-sqlite/test/support/driver-cases.ts', 'can be named'],
  ),
  worker_thread: handedOn(
    { storage: { sqlite: { worker_thread: 'always' } } },
    ['storage.sqlite.workerThread', 'always'],
    ['storage-sqlite/test/worker-thread.test.ts', 'is used as the option says'],
  ),
  page_cache: pragma({ page_cache: '2MiB' }, 'cache_size = -2048'),
  mmap_size: pragma({ mmap_size: '1MiB' }, 'mmap_size = 1048576'),
  wal_checkpoint_size: handedOn(
    { storage: { sqlite: { wal_checkpoint_size: '1MiB' } } },
    ['storage.sqlite.walCheckpointBytes', MiB],
    ['storage-sqlite/test/support/driver-cases.ts', 'stays near its bound'],
  ),
};
