import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The embedded stores, as `storage.type` names them. */
export type StoreType = 'sqlite' | 'level' | 'rocksdb' | 'lmdb';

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
