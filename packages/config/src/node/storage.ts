import { join } from 'node:path';
import { type LoggerLike, memoryStorage, RaftError, type Storage } from '@raft/core';
import { storePath, storeTypesIn } from '@raft/core/storage';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';
import { load } from './packages.js';
import { renamed } from './renamed.js';
import { storageKind } from './storage-kind.js';

const mergeTree = { cache_size: 'cacheBytes', write_buffer: 'writeBufferBytes' } as const;

const sqlite = {
  driver: 'driver',
  worker_thread: 'workerThread',
  page_cache: 'pageCacheBytes',
  mmap_size: 'mmapBytes',
  wal_checkpoint_size: 'walCheckpointBytes',
} as const;

/** The options of each storage type. */
export function storageOptions({ node_id, storage }: ResolvedConfig) {
  const { path, level, rocksdb, lmdb, postgres } = storage;
  return {
    sqlite: { ...renamed(storage.sqlite, sqlite), path: join(path, 'raft.db') },
    level: { ...renamed(level, mergeTree), path, engine: 'leveldb' },
    rocksdb: { ...renamed(rocksdb, mergeTree), path, engine: 'rocksdb' },
    lmdb: { ...renamed(lmdb, { map_size: 'mapSizeBytes' }), path: join(path, 'raft.lmdb') },
    postgres: {
      ...renamed(postgres, { timeout: 'timeoutMs', lock_timeout: 'lockTimeoutMs' }),
      // Validation ensures that it is set when the type is postgres.
      dsn: postgres.dsn?.reveal() ?? '',
      schema: postgres.schema ?? `raft_${node_id}`,
    },
  } as const;
}

/** Rejects a `storage.path` with data of other types only: the node would start empty beside them. */
export function rejectChangedType({ storage }: ResolvedConfig): void {
  const found: readonly string[] = storeTypesIn(storage.path);
  if (found.length === 0 || found.includes(storageKind(storage))) return;
  throw new RaftError(
    'RAFT_INVALID_CONFIG',
    `storage.type is ${storage.type}, but storage.path (${storage.path}) holds data of type ${found.join(' and ')}. ` +
      `Nothing was changed. Set storage.type back to ${found[0]}. To change the type, do it for one node at a time: ` +
      'move its data aside or choose another storage.path, and let it catch up from the other members. ' +
      'A cluster of one needs a backup and a restore instead',
  );
}

/** The configured store. `files` are those that the configuration was read from. */
export async function storageOf(
  config: ResolvedConfig,
  files: readonly string[],
  logger: LoggerLike,
): Promise<Storage> {
  // Syncing stays enabled in the store: with `sync_writes: false` the node still syncs its identity and its votes.
  const common = { logger };
  const kind = storageKind(config.storage);
  rejectChangedType(config);
  const hasPath = kind !== 'postgres' && kind !== 'memory';
  const path = hasPath ? storePath(config.storage.path, 'storage.path', files) : config.storage.path;
  const options = storageOptions({ ...config, storage: { ...config.storage, path } });
  switch (kind) {
    case 'sqlite': {
      const { sqliteStorage } = await load('@raft/storage-sqlite');
      return sqliteStorage({ ...options.sqlite, ...common });
    }
    case 'level':
    case 'rocksdb': {
      const { levelStorage } = await load('@raft/storage-level');
      return levelStorage({ ...options[kind], ...common });
    }
    case 'lmdb': {
      const { lmdbStorage } = await load('@raft/storage-lmdb');
      return lmdbStorage({ ...options.lmdb, ...common });
    }
    case 'postgres': {
      const { postgresStorage } = await load('@raft/storage-postgres');
      return postgresStorage({ ...options.postgres, ...common });
    }
    case 'memory':
      return memoryStorage();
  }
}

/** Wraps the store with encryption, if that is configured. */
export async function encrypted(storage: Storage, { security }: ResolvedConfig, logger: LoggerLike): Promise<Storage> {
  const { enable_encryption, encryption_key, previous_encryption_keys } = security;
  if (!enable_encryption || encryption_key === undefined) return storage;
  const { encryptedStorage } = await load('@raft/security');
  const previousKeys = previous_encryption_keys.map((key) => key.reveal());
  return encryptedStorage(storage, { key: encryption_key.reveal(), previousKeys, logger });
}

/** With `compact_on_start`, returns the store's free space to the file system before the node starts. */
export function compactionOf(storage: Storage, config: ResolvedConfig): Companion[] {
  if (!config.storage.compact_on_start || !isCompactable(storage)) return [];
  const start = async (): Promise<void> => {
    try {
      await storage.open();
    } catch (error) {
      // The node gets the same error when it opens the store, and repairs it.
      if (error instanceof RaftError && error.details.lostWrites === true) return;
      throw error;
    }
    try {
      await storage.compact();
    } finally {
      await storage.close();
    }
  };
  return [{ start }];
}

const isCompactable = (storage: Storage): storage is Storage & { compact(): Promise<void> } =>
  'compact' in storage && typeof storage.compact === 'function';
