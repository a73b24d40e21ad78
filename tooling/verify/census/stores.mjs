import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { lmdbStorage } from '@raft/storage-lmdb';
import { sqliteStorage } from '@raft/storage-sqlite';

/** The embedded stores, over a folder. @satisfies {Record<string, (folder: string) => import('@raft/core').Storage>} */
export const stores = {
  'better-sqlite3': (folder) => sqliteStorage({ path: join(folder, 'raft.db'), driver: 'better-sqlite3' }),
  sqlite3: (folder) => sqliteStorage({ path: join(folder, 'raft.db'), driver: 'sqlite3' }),
  leveldb: (path) => levelStorage({ path, engine: 'leveldb' }),
  rocksdb: (path) => levelStorage({ path, engine: 'rocksdb' }),
  lmdb: (folder) => lmdbStorage({ path: join(folder, 'raft.mdb') }),
};
