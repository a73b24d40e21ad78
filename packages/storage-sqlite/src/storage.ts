import type { BatchOp, WriteOptions } from '@raft/core';
import { type MaintainedStorage, RecoverableStorage } from '@raft/core/storage';
import { SqliteEngine } from './engine.js';
import { storeErrors } from './errors.js';
import { type SqliteSettings, type SqliteStorageOptions, settingsFrom } from './options.js';
import { ThreadedFile } from './thread/threaded-file.js';

/** A `Storage` in a SQLite file, with maintenance operations. */
export interface SqliteStorage extends MaintainedStorage {
  /** The database file, absolute. */
  readonly path: string;
  /** The library in use; `undefined` unless open. */
  readonly driver: string | undefined;
  /** Whether the store is open, and its library runs in a worker thread. */
  readonly hasWorkerThread: boolean;
}

class SqliteStore extends RecoverableStorage<SqliteEngine> implements SqliteStorage {
  readonly #settings: SqliteSettings;

  constructor(settings: SqliteSettings) {
    const { path, sync, logger } = settings;
    // Opening moves the write-ahead log into the database file.
    const ballast = { kind: 'file', recoveryBytes: 3 * settings.walCheckpointBytes } as const;
    super({ errors: storeErrors(path), sync, logger, path, ballast });
    this.#settings = settings;
  }

  get path(): string {
    return this.#settings.path;
  }

  get driver(): string | undefined {
    return this.engine?.driverName;
  }

  get hasWorkerThread(): boolean {
    return this.engine?.file instanceof ThreadedFile;
  }

  override batch(ops: readonly BatchOp[], options?: WriteOptions): Promise<void> {
    const written = super.batch(ops, options);
    // On a fast disk, back-to-back awaited writes never yield, so the scheduled checkpoint would starve.
    if (this.engine?.checkpointer.isOverdue === true) this.#checkpoint();
    return written;
  }

  override async acceptLoss(): Promise<void> {
    // The caller's record of the loss must be durable before the loss is accepted.
    await this.batch([], { sync: true });
    await this.whileOpen((session) => session.write((engine) => engine.file.acceptLoss()));
  }

  override close(): Promise<void> {
    this.#merge();
    return super.close();
  }

  protected openEngine(allowsLoss = false): Promise<SqliteEngine> {
    return SqliteEngine.open({
      settings: this.#settings,
      errors: this.errors,
      allowsLoss,
      onCheckpointDue: () => this.#checkpoint(),
    });
  }

  /**
   * Merge before a checkpoint, so that corruption in the database file costs only one record, which a peer can supply.
   */
  #merge(): void {
    this.session
      ?.write((engine) => engine.file.merge())
      .catch((error: unknown) => {
        this.errors.warn(this.logger, 'the change buffer was not merged; its records stay where they are', error);
      });
  }

  /** Not a failure of any write: what was committed is safe in the log. */
  #checkpoint(): void {
    const { engine } = this;
    if (engine === undefined) return;
    engine.checkpointer.started();
    this.#merge();
    this.whileOpen((session) => session.write(() => engine.file.checkpoint())).catch((error: unknown) => {
      const message = 'a checkpoint failed; the write-ahead log grows until one succeeds';
      this.errors.warn(this.logger, message, error);
    });
  }
}

/**
 * A store in one SQLite file, the default of a node. The file is created by `open`, locked while it is open, and holds
 * one node's records.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options.
 */
export function sqliteStorage(options: SqliteStorageOptions): SqliteStorage {
  return new SqliteStore(settingsFrom(options));
}
