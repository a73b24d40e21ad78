import { type MaintainedStorage, RecoverableStorage, StoreErrors } from '@raft/core/storage';
import { LevelEngine } from './engine.js';
import { diagnose } from './errors.js';
import { type LevelSettings, type LevelStorageOptions, settingsFrom } from './options.js';

/** A `Storage` in LevelDB, RocksDB or another `abstract-level` database, with maintenance operations. */
export interface LevelStorage extends MaintainedStorage {
  /** The absolute directory path; `undefined` for a user-supplied database. */
  readonly path: string | undefined;
}

class LevelStore extends RecoverableStorage<LevelEngine> implements LevelStorage {
  readonly #settings: LevelSettings;

  constructor(settings: LevelSettings) {
    const { place, sync, logger } = settings;
    const [store, where] =
      'path' in place
        ? [place.engine === 'rocksdb' ? 'RocksDB storage' : 'LevelDB storage', place.path]
        : ['abstract-level storage', 'handed in'];
    const path = 'path' in place ? place.path : undefined;
    // Opening turns the logs into tables, which may start a compaction of all tables of level 0.
    const ballast = { kind: 'directory', recoveryBytes: 8 * settings.writeBufferBytes } as const;
    super({ errors: new StoreErrors({ store, place: where, diagnose }), sync, logger, path, ballast });
    this.#settings = settings;
  }

  get path(): string | undefined {
    const { place } = this.#settings;
    return 'path' in place ? place.path : undefined;
  }

  protected openEngine(allowsLoss = false): Promise<LevelEngine> {
    return LevelEngine.open(this.#settings, this.errors, allowsLoss);
  }
}

/**
 * A store in a log-structured merge tree: LevelDB, or RocksDB when it is installed and named. The directory is created by
 * `open`, locked while it is open, and holds one node's records.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options.
 */
export function levelStorage(options: LevelStorageOptions): LevelStorage {
  return new LevelStore(settingsFrom(options));
}
