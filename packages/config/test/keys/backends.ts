import type { StorageConfig } from '@raft/config';
import { expect } from 'vitest';
import { filesOf } from '../support/storage-files.js';
import { handedOn, type Observation, type Observations, readsSecret, shownBy } from './observation.js';

const MiB = 1_024 * 1_024;

type MergeTree = Observations<NonNullable<StorageConfig['level']>>;

const mergeTree = (type: 'level' | 'rocksdb', sortedFile: string): MergeTree => ({
  cache_size: handedOn(
    { storage: { [type]: { cache_size: '1MiB' } } },
    [`storage.${type}.cacheBytes`, MiB],
    ['storage-level/test/storage.test.ts', 'cacheBytes: must be a whole number of bytes'],
  ),
  write_buffer: [
    'sorted files are written as soon as the buffer is full',
    async () => {
      const commands = Array.from({ length: 20 }, () => 'x'.repeat(50_000));
      const countWith = async (write_buffer: string): Promise<number> => {
        const files = await filesOf({ type, [type]: { write_buffer } }, commands);
        return files.filter((name) => name.endsWith(sortedFile)).length;
      };
      expect(await countWith('64KiB')).toBeGreaterThan(await countWith('64MiB'));
    },
  ],
});

export const level = mergeTree('level', '.ldb');
export const rocksdb = mergeTree('rocksdb', '.sst');

export const lmdb: Observations<NonNullable<StorageConfig['lmdb']>> = {
  map_size: handedOn(
    { storage: { lmdb: { map_size: '2MiB' } } },
    ['storage.lmdb.mapSizeBytes', 2 * MiB],
    ['storage-lmdb/test/storage.test.ts', 'the map grows with the data'],
  ),
};

const server = (title: string): Observation => shownBy(['config/test/postgres.slow.test.ts', title]);

export const postgres: Observations<NonNullable<StorageConfig['postgres']>> = {
  dsn_file: readsSecret,
  dsn: server('a node keeps its records in a schema of the database that is named'),
  schema: server('a node keeps its records in a schema of the database that is named'),
  timeout: handedOn(
    { storage: { postgres: { timeout: 700 } } },
    ['storage.postgres.timeoutMs', 700],
    [
      'storage-postgres/test/faults.slow.test.ts',
      'gives up on an unresponsive server after timeoutMs, then rejects writes',
    ],
  ),
  lock_timeout: handedOn(
    { storage: { postgres: { lock_timeout: 700 } } },
    ['storage.postgres.lockTimeoutMs', 700],
    ['testing/src/storage/cases/processes.ts', 'a store that is open in another process cannot be opened until'],
  ),
};
