import { closeSync, openSync } from 'node:fs';
import type { RaftError } from '@raft/base';
import type { StoreType } from '@raft/base/internal';
import { descriptorsOf } from './descriptors.js';
import type { StoreErrors } from './errors.js';
import { readAt } from './inspection.js';

const libraries: Readonly<Record<StoreType, string>> = {
  sqlite: 'SQLite',
  level: 'LevelDB',
  rocksdb: 'RocksDB',
  lmdb: 'LMDB',
};

const sqliteMagic = Buffer.from('SQLite format 3\0');
const lmdbMagic = Buffer.from('dec0efbe', 'hex');
const lmdbMagicAt = 24;

/**
 * Detects the type from the first bytes. A file that this process has open is read through that descriptor, because
 * closing another would drop the process's POSIX locks on it.
 */
export function storeTypeOfFile(file: string | number): StoreType | undefined {
  const borrowed = typeof file === 'number' ? file : descriptorsOf(file)[0];
  const descriptor = borrowed ?? openSync(file as string, 'r');
  try {
    const head = readAt(descriptor, 0, lmdbMagicAt + lmdbMagic.length);
    if (sqliteMagic.equals(head.subarray(0, sqliteMagic.length))) return 'sqlite';
    return lmdbMagic.equals(head.subarray(lmdbMagicAt)) ? 'lmdb' : undefined;
  } finally {
    if (borrowed === undefined) closeSync(descriptor);
  }
}

/** The error of a store that is pointed at the data of another. */
export function otherStoreType(found: StoreType, errors: StoreErrors): RaftError {
  const message = `the path holds data of ${libraries[found]}. Nothing was changed. Open it with that store, or choose another path`;
  return errors.make('RAFT_INVALID_CONFIG', message, { details: { found } });
}
