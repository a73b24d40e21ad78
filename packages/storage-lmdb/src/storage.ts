import { type MaintainedStorage, RecoverableStorage, StoreErrors } from '@raft/core/storage';
import { LmdbEngine } from './engine.js';
import { diagnose } from './errors.js';
import { type LmdbSettings, type LmdbStorageOptions, settingsFrom } from './options.js';

/** A `Storage` in an LMDB file, with maintenance operations. */
export interface LmdbStorage extends MaintainedStorage {
  /** The database file, absolute. */
  readonly path: string;
}

class LmdbStore extends RecoverableStorage<LmdbEngine> implements LmdbStorage {
  readonly #settings: LmdbSettings;

  constructor(settings: LmdbSettings) {
    const { path, sync, logger } = settings;
    // Opening writes nothing, and a transaction needs a few new pages.
    const ballast = { kind: 'file', recoveryBytes: 0 } as const;
    super({ errors: new StoreErrors({ store: 'LMDB storage', place: path, diagnose }), sync, logger, path, ballast });
    this.#settings = settings;
  }

  get path(): string {
    return this.#settings.path;
  }

  protected openEngine(allowsLoss = false): Promise<LmdbEngine> {
    return LmdbEngine.open(this.#settings, this.errors, allowsLoss);
  }
}

/**
 * A store in one LMDB file: a B+ tree that is mapped into memory. The file is created by `open`, locked while it is open, and
 * holds one node's records.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options.
 */
export function lmdbStorage(options: LmdbStorageOptions): LmdbStorage {
  return new LmdbStore(settingsFrom(options));
}
