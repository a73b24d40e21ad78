import { type LoggerLike, RaftError, silentLogger } from '@raft/core';
import {
  between,
  checkOptions,
  isBoolean,
  isLogger,
  isPath,
  type OptionRule,
  storePath,
  withDefaults,
} from '@raft/core/storage';
import type { LevelDatabase } from './database.js';

/** Options of `levelStorage`. Invalid values throw `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface LevelStorageOptions {
  /**
   * The directory of the database. A relative path is resolved at once. Missing directories are created. Required unless
   * there is a `database`. Put it on a local disk.
   */
  readonly path?: string;
  /** `'leveldb'` (included), or `'rocksdb'`, which needs `@nxtedition/rocksdb` installed. Default LevelDB. */
  readonly engine?: LevelEngineName;
  /**
   * Your own `abstract-level` database, instead of `path` and `engine`. Nothing else may use it. The store opens and
   * closes it. Durability depends on the database honouring a batch's `sync` option. The store frees the space of deleted
   * ranges if the database, or the root of a sublevel, has `approximateSize` and `compactRange`, as `classic-level` does.
   */
  readonly database?: LevelDatabase;
  /**
   * `false`: never wait for the disk, even for a write with `sync`. A power cut then loses acknowledged writes, which
   * breaks Raft's guarantees. Every `open` logs a warning. Default `true`.
   */
  readonly sync?: boolean;
  /** Bytes of the database kept in memory, uncompressed; at least 65,536. Default 16 MiB. */
  readonly cacheBytes?: number;
  /**
   * Bytes buffered in memory and in the on-disk log before they are written as a sorted table; at least 65,536. A
   * larger buffer is faster under load but slows recovery after a crash. Default 16 MiB.
   */
  readonly writeBufferBytes?: number;
  /** Receives warnings, such as the one about `sync: false`. Default: silent. */
  readonly logger?: LoggerLike;
}

/** The libraries that the package knows how to open. */
export type LevelEngineName = 'leveldb' | 'rocksdb';

/** Where the records are stored: a directory, or a user-supplied database. */
export type LevelPlace =
  { readonly path: string; readonly engine: LevelEngineName } | { readonly database: LevelDatabase };

/** The options with defaults, checked. */
export interface LevelSettings {
  readonly place: LevelPlace;
  readonly sync: boolean;
  readonly cacheBytes: number;
  readonly writeBufferBytes: number;
  readonly logger: LoggerLike;
}

const isBuffer = between(65_536, 0x7fffffff);

const isEngine: OptionRule = (engine) =>
  engine === 'leveldb' || engine === 'rocksdb' ? undefined : 'must be leveldb or rocksdb';

const isDatabase: OptionRule = (database) => {
  const isOne = typeof database === 'object' && database !== null && 'getMany' in database && 'iterator' in database;
  return isOne ? undefined : 'must be an abstract-level database';
};

const rules: Readonly<Record<keyof LevelStorageOptions, OptionRule>> = {
  path: isPath,
  engine: isEngine,
  database: isDatabase,
  sync: isBoolean,
  cacheBytes: isBuffer,
  writeBufferBytes: isBuffer,
  logger: isLogger,
};

const mebibyte = 1024 * 1024;
const defaults = { sync: true, cacheBytes: 16 * mebibyte, writeBufferBytes: 16 * mebibyte, logger: silentLogger };

function placeFrom({ path, engine = 'leveldb', database }: LevelStorageOptions): LevelPlace {
  if (database !== undefined && path === undefined) return { database };
  if (path !== undefined && database === undefined) return { path: storePath(path, 'levelStorage: path'), engine };
  const problem = 'path or database: one of the two is required';
  throw new RaftError('RAFT_INVALID_CONFIG', `levelStorage: ${problem}`, { details: { problems: [problem] } });
}

/** Checks everything, reports every problem at once, and fills in the defaults. */
export function settingsFrom(options: LevelStorageOptions): LevelSettings {
  checkOptions('levelStorage', options, { rules, required: {} });
  const { sync, cacheBytes, writeBufferBytes, logger } = withDefaults(options, defaults);
  return { place: placeFrom(options), sync, cacheBytes, writeBufferBytes, logger };
}
