import { resolve } from 'node:path';
import { type LoggerLike, RaftError, silentLogger } from '@raft/core';
import { between, checkOptions, isBoolean, isLogger, isPath, type OptionRule, withDefaults } from '@raft/core/storage';
import type { LevelDatabase } from './database.js';

/** What `levelStorage` takes. A wrong value throws `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface LevelStorageOptions {
  /**
   * The directory of the database. A relative path is resolved at once. Missing directories are created. Required unless
   * there is a `database`. Put it on a local disk.
   */
  readonly path?: string;
  /** `'leveldb'`, which comes along, or `'rocksdb'`, for which `@nxtedition/rocksdb` must be installed. Default LevelDB. */
  readonly engine?: LevelEngineName;
  /**
   * An `abstract-level` database of your own, in the place of `path` and `engine`, which nobody else uses. It is opened and
   * closed with the store, and must sync when a batch asks for it: what it does is what is promised.
   */
  readonly database?: LevelDatabase;
  /**
   * `false`: no write waits for the disk, whatever its own `sync` says. A power cut then loses the last writes that were
   * acknowledged, which Raft does not survive. Warned about at every `open`. Default `true`.
   */
  readonly sync?: boolean;
  /** Bytes of the database kept in memory, uncompressed; at least 65,536. Default 16 MiB. */
  readonly cacheBytes?: number;
  /**
   * Bytes that gather in memory, and in the log on disk, before they become a sorted file; at least 65,536. More: faster
   * under load, and a longer start after a crash. Default 16 MiB.
   */
  readonly writeBufferBytes?: number;
  /** Told about `sync: false`. Default: silent. */
  readonly logger?: LoggerLike;
}

/** The libraries that the package knows how to open. */
export type LevelEngineName = 'leveldb' | 'rocksdb';

/** Where the records are: a directory, or what was handed in. */
export type LevelPlace =
  | { readonly path: string; readonly engine: LevelEngineName }
  | { readonly database: LevelDatabase };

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
  if (path !== undefined && database === undefined) return { path: resolve(path), engine };
  const problem = 'path or database: one of the two is required';
  throw new RaftError('RAFT_INVALID_CONFIG', `levelStorage: ${problem}`, { details: { problems: [problem] } });
}

/** Checks everything, reports every problem at once, and fills in the defaults. */
export function settingsFrom(options: LevelStorageOptions): LevelSettings {
  checkOptions('levelStorage', options, { rules, required: {} });
  const { sync, cacheBytes, writeBufferBytes, logger } = withDefaults(options, defaults);
  return { place: placeFrom(options), sync, cacheBytes, writeBufferBytes, logger };
}
