import { type LoggerLike, silentLogger } from '@raft/core';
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
import type { SqliteDriver } from './driver.js';
import { type SqliteDriverName, sqliteDriverNames } from './drivers/pick.js';

/** Options of `sqliteStorage`. Invalid values throw `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface SqliteStorageOptions {
  /**
   * The database file; `-wal` is appended for a second one beside it. A relative path is resolved at once. Missing
   * parent directories are created. Required. Put it on a local disk: network file systems break SQLite's lock.
   */
  readonly path: string;
  /**
   * The SQLite library: a name, or an object of your own. Default: the first of `node:sqlite`, `better-sqlite3` and
   * `sqlite3` (deprecated by its makers) that can be loaded.
   */
  readonly driver?: SqliteDriverName | SqliteDriver;
  /**
   * Whether `node:sqlite` or `better-sqlite3` runs in a worker thread, where the disk cannot block the event loop for more
   * than 2 ms. It costs some 10 MiB, and two thread switches per operation. `'auto'`: if a sync takes 1 ms or more at `open`.
   * Without the thread, only syncs leave the event loop, once they have been slow. Default `'auto'`.
   */
  readonly workerThread?: 'auto' | 'always' | 'never';
  /**
   * `false`: never wait for the disk, even for a write with `sync`. A power cut then loses acknowledged writes, which
   * breaks Raft's guarantees; the file stays intact. Every `open` logs a warning. Default `true`.
   */
  readonly sync?: boolean;
  /** Bytes of the database kept in memory by SQLite; at least 65,536. Default 16 MiB. */
  readonly pageCacheBytes?: number;
  /**
   * Bytes of the file that are read through a memory map, 0 to 2,147,418,112. Saves copying large values, but a disk
   * error while reading then kills the process instead of rejecting the call. Default 0: none.
   */
  readonly mmapBytes?: number;
  /**
   * Once about this many bytes of the write-ahead log are in use, they are moved into the database file between two
   * writes; at least 65,536. Lower: shorter and more frequent pauses. A single large batch may exceed it. Default 4 MiB.
   */
  readonly walCheckpointBytes?: number;
  /** Receives warnings about `sync: false` and failed checkpoints. Default: silent. */
  readonly logger?: LoggerLike;
}

/** The options with defaults, checked. */
export type SqliteSettings = Required<Omit<SqliteStorageOptions, 'driver'>> & Pick<SqliteStorageOptions, 'driver'>;

/** The settings that the open file needs. They can be sent to another thread. */
export type FileSettings = Omit<SqliteSettings, 'driver' | 'logger'>;

/** What SQLite maps at most (SQLITE_MAX_MMAP_SIZE). */
const maxMmapBytes = 0x7fff0000;

const isBuffer = between(65_536, Number.MAX_SAFE_INTEGER);

const isDriver: OptionRule = (driver) => {
  if ((sqliteDriverNames as readonly unknown[]).includes(driver)) return undefined;
  if (typeof driver === 'object' && driver !== null && 'open' in driver && typeof driver.open === 'function') return;
  return `must be one of ${sqliteDriverNames.join(', ')}, or an object with open(path)`;
};

const rules: Readonly<Record<keyof SqliteStorageOptions, OptionRule>> = {
  path: isPath,
  driver: isDriver,
  workerThread: (value) =>
    value === 'auto' || value === 'always' || value === 'never' ? undefined : 'must be one of auto, always, never',
  sync: isBoolean,
  pageCacheBytes: isBuffer,
  mmapBytes: between(0, maxMmapBytes),
  walCheckpointBytes: isBuffer,
  logger: isLogger,
};

const defaults = {
  workerThread: 'auto' as const,
  sync: true,
  pageCacheBytes: 16 * 1024 * 1024,
  mmapBytes: 0,
  walCheckpointBytes: 4 * 1024 * 1024,
  logger: silentLogger,
};

/** Checks everything, reports every problem at once, and fills in the defaults. */
export function settingsFrom(options: SqliteStorageOptions): SqliteSettings {
  checkOptions('sqliteStorage', options, { rules, required: { path: 'the name of the database file' } });
  return { ...withDefaults(options, defaults), path: storePath(options.path, 'sqliteStorage: path') };
}
