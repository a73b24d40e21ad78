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

/** Options of `lmdbStorage`. Invalid values throw `RAFT_INVALID_CONFIG`, which lists every problem. */
export interface LmdbStorageOptions {
  /**
   * The database file; `-lock` is appended for a second one beside it. A relative path is resolved at once. Missing parent
   * directories are created. Required. Put it on a local disk.
   */
  readonly path: string;
  /**
   * `false`: never wait for the disk, even for a write with `sync`. A power cut then loses acknowledged writes, which
   * breaks Raft's guarantees, and may corrupt the file. Every `open` logs a warning. Default `true`.
   */
  readonly sync?: boolean;
  /**
   * Initial size of the memory map in bytes; at least 1,048,576. It grows automatically. A larger map avoids pauses for
   * growth and uses only address space, not memory or disk. Default 256 MiB.
   */
  readonly mapSizeBytes?: number;
  /** Receives the warning about `sync: false`. Default: silent. */
  readonly logger?: LoggerLike;
}

/** The options with defaults, checked. */
export type LmdbSettings = Required<LmdbStorageOptions>;

const rules: Readonly<Record<keyof LmdbStorageOptions, OptionRule>> = {
  path: isPath,
  sync: isBoolean,
  mapSizeBytes: between(1024 * 1024, Number.MAX_SAFE_INTEGER),
  logger: isLogger,
};

const defaults = { sync: true, mapSizeBytes: 256 * 1024 * 1024, logger: silentLogger };

/** Checks everything, reports every problem at once, and fills in the defaults. */
export function settingsFrom(options: LmdbStorageOptions): LmdbSettings {
  checkOptions('lmdbStorage', options, { rules, required: { path: 'the name of the database file' } });
  return { ...withDefaults(options, defaults), path: storePath(options.path, 'lmdbStorage: path') };
}
