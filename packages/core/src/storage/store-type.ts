import { closeSync, openSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { RaftError } from '@raft/base';
import { descriptorsOf } from './descriptors.js';
import type { StoreErrors } from './errors.js';
import { readAt } from './inspection.js';

/** The embedded stores, as `storage.type` names them. */
export type StoreType = 'sqlite' | 'level' | 'rocksdb' | 'lmdb';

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

/** The stores that have data in a node's directory, by the names of the files. None when it cannot be listed. */
export function storeTypesIn(directory: string): StoreType[] {
  let names: string[];
  try {
    names = readdirSync(directory);
  } catch {
    return [];
  }
  const hasData = (name: string): boolean =>
    (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0) > 0;
  const types: StoreType[] = [];
  if (['raft.db', 'raft.db-wal', 'raft.db-synced'].some(hasData)) types.push('sqlite');
  if (['raft.lmdb', 'raft.lmdb-synced'].some(hasData)) types.push('lmdb');
  if (names.some((name) => /^(CURRENT|MANIFEST-\d+)$/.test(name))) {
    types.push(names.some((name) => /^(IDENTITY|OPTIONS-\d+)$/.test(name)) ? 'rocksdb' : 'level');
  }
  return types;
}

/** The error of a store that is pointed at the data of another. */
export function otherStoreType(found: StoreType, errors: StoreErrors): RaftError {
  const message = `the path holds data of ${libraries[found]}. Nothing was changed. Open it with that store, or choose another path`;
  return errors.make('RAFT_INVALID_CONFIG', message, { details: { found } });
}
