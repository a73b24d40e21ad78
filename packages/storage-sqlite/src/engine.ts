import { closeSync, openSync } from 'node:fs';
import type { BatchOp, RangeOptions } from '@raft/core';
import type { BatchSize, KeyRange, MaybePromise, StorageEngine, StoredRecord, StoreErrors } from '@raft/core/storage';
import { chainResult, descriptorsOf, own } from '@raft/core/storage';
import { Checkpointer } from './checkpointer.js';
import { importNative } from './drivers/import-native.js';
import { pickDriver } from './drivers/pick.js';
import type { SqliteFile } from './open-file.js';
import type { SqliteSettings } from './options.js';
import { openFile } from './place-file.js';

export interface EngineOptions {
  readonly settings: SqliteSettings;
  readonly errors: StoreErrors;
  readonly allowsLoss: boolean;
  /** Called when it is time for a checkpoint. */
  readonly onCheckpointDue: () => void;
}

/** The storage engine: this process's claim on the database file, the open file, and the schedule of its checkpoints. */
export class SqliteEngine implements StorageEngine {
  /** They belong to the file, which may be in another thread. */
  readonly sideFiles = undefined;
  readonly driverName: string;
  readonly file: SqliteFile;
  readonly checkpointer: Checkpointer;
  readonly #release: () => void;

  private constructor(driverName: string, file: SqliteFile, checkpointer: Checkpointer, release: () => void) {
    this.driverName = driverName;
    this.file = file;
    this.checkpointer = checkpointer;
    this.#release = release;
  }

  static async open(options: EngineOptions): Promise<SqliteEngine> {
    const { settings, errors, allowsLoss, onCheckpointDue: onDue } = options;
    const loaded = await pickDriver(settings.driver);
    if (settings.workerThread === 'always' && loaded.module === undefined) {
      const remedy = "Use node:sqlite or better-sqlite3, or set workerThread to 'auto'";
      throw errors.make(
        'RAFT_INVALID_CONFIG',
        `the driver ${loaded.driver.name} cannot run in a worker thread. ${remedy}`,
      );
    }
    const claimed = await own(settings.path, 'file', errors, importNative);
    let descriptor: number | undefined;
    // After the connection and before the claim: closing any descriptor of the file drops the lock of whoever has it open.
    const closeDescriptor = (): void => {
      if (descriptor !== undefined) closeSync(descriptor);
    };
    const release = (): void => {
      closeDescriptor();
      claimed.release();
    };
    try {
      // A user that the owner file does not show: a store on a hard link, an older copy of this package, or the application.
      if (descriptorsOf(claimed.path).length > 0) throw errors.inUse();
      descriptor = openSync(claimed.path, 'r');
      const file = await openFile(loaded, { file: claimed.path, descriptor, allowsLoss }, settings, errors);
      const checkpointer = new Checkpointer({ file: `${claimed.path}-wal`, bound: settings.walCheckpointBytes, onDue });
      return new SqliteEngine(loaded.driver.name, file, checkpointer, release);
    } catch (error) {
      closeDescriptor();
      claimed.abandon();
      throw error;
    }
  }

  get(key: Uint8Array): MaybePromise<StoredRecord | undefined> {
    return this.file.get(key);
  }

  getRange(range: KeyRange, options: RangeOptions): MaybePromise<StoredRecord[]> {
    return this.file.getRange(range, options);
  }

  write(ops: readonly BatchOp[], flush: boolean, size: BatchSize): MaybePromise<void> {
    return chainResult(this.file.write(ops, flush, size), () => this.checkpointer.wrote(size));
  }

  compact(): MaybePromise<void> {
    return this.file.compact();
  }

  check(): MaybePromise<readonly string[]> {
    return this.file.check();
  }

  async close(): Promise<void> {
    this.checkpointer.stop();
    try {
      await this.file.close();
    } finally {
      this.#release();
    }
  }
}
