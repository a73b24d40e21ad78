import type { BatchOp, RangeOptions } from '@raft/core';
import {
  andThen,
  type BatchSize,
  type Claim,
  claim,
  explained,
  type KeyRange,
  type MaybePromise,
  type StorageEngine,
  type StoredRecord,
  type StoreErrors,
} from '@raft/core/storage';
import { Checkpointer } from './checkpointer.js';
import { type Database, openDatabase } from './database.js';
import type { SqliteConnection } from './driver.js';
import { pickDriver } from './drivers/pick.js';
import { lacksTemporaryFile } from './errors.js';
import type { SqliteSettings } from './options.js';
import { checkStructure } from './reads.js';
import type { Records } from './records.js';
import { type Statements, sql } from './statements.js';
import { perform, type Steps } from './steps.js';
import type { WriteAheadLog } from './write-ahead-log.js';

export interface EngineOptions {
  readonly settings: SqliteSettings;
  readonly errors: StoreErrors;
  /** Called when it is time for `SqliteEngine.checkpoint`. */
  readonly onCheckpointDue: () => void;
}

interface Parts extends Database {
  readonly driverName: string;
  readonly file: Claim;
}

/** One connection to the database file, which it owns. */
export class SqliteEngine implements StorageEngine {
  readonly driverName: string;
  readonly checkpointer: Checkpointer;
  readonly #connection: SqliteConnection;
  readonly #file: Claim;
  readonly #errors: StoreErrors;
  readonly #statements: Statements;
  readonly #records: Records;
  readonly #log: WriteAheadLog;

  private constructor(
    { driverName, connection, statements, records, log, file }: Parts,
    { settings, errors, onCheckpointDue }: EngineOptions,
  ) {
    this.driverName = driverName;
    this.#connection = connection;
    this.#file = file;
    this.#errors = errors;
    this.#statements = statements;
    this.#records = records;
    this.#log = log;
    this.checkpointer = new Checkpointer({
      file: log.path,
      bound: settings.walCheckpointBytes,
      onDue: onCheckpointDue,
    });
  }

  static async open(options: EngineOptions): Promise<SqliteEngine> {
    const { settings, errors } = options;
    const driver = await pickDriver(settings.driver);
    const file = claim(settings.path, 'file', errors);
    try {
      const database = await openDatabase({ driver, file: file.path, settings, errors });
      return new SqliteEngine({ ...database, driverName: driver.name, file }, options);
    } catch (error) {
      file.release();
      throw error;
    }
  }

  get(key: Uint8Array): MaybePromise<StoredRecord | undefined> {
    return this.#records.get(key);
  }

  getRange(range: KeyRange, options: RangeOptions): MaybePromise<StoredRecord[]> {
    return this.#records.getRange(range, options);
  }

  /**
   * Without `flush` the batch goes into the same log, which is not synced: a power cut then takes the end of the log,
   * whole batches in order, because each frame's checksum continues the one before.
   */
  write(ops: readonly BatchOp[], flush: boolean, size: BatchSize): MaybePromise<void> {
    const committed = explained(() => this.#records.write(ops, size), this.#explainFullDisk);
    return andThen(committed, () => {
      this.checkpointer.wrote(size);
      if (!flush) return;
      // The disk is waited for where the driver does its own waiting.
      return committed instanceof Promise ? this.#log.syncInThread() : this.#log.sync();
    });
  }

  /** Empties the change buffer. Needs no sync: the records are the same before and after. */
  merge(): MaybePromise<void> {
    return explained(() => this.#records.merge(), this.#explainFullDisk);
  }

  /** Moves the log into the database file, without waiting for anything. */
  checkpoint(): MaybePromise<void> {
    return explained(() => andThen(this.#statements.all(sql.checkpoint), () => {}), this.#explainFullDisk);
  }

  /** Writes the database anew without its free pages, then empties the log. */
  compact(): MaybePromise<void> {
    return explained(() => perform(this.#vacuum()), this.#explainFullDisk);
  }

  check(): MaybePromise<string[]> {
    return checkStructure(this.#statements);
  }

  async close(): Promise<void> {
    this.checkpointer.stop();
    try {
      // First: SQLite removes the log with the connection.
      this.#log.close();
    } finally {
      await this.#disconnect();
    }
  }

  async #disconnect(): Promise<void> {
    try {
      await this.#connection.close();
    } finally {
      this.#file.release();
    }
  }

  *#vacuum(): Steps {
    yield this.#records.merge();
    // The copy of the whole database is too large for the memory.
    yield this.#connection.exec('PRAGMA temp_store = FILE');
    try {
      yield this.#connection.exec('VACUUM');
    } catch (error) {
      if (!lacksTemporaryFile(error)) throw error;
      throw this.#errors.unavailable('no temporary file can be written, nothing was changed. Set SQLITE_TMPDIR', error);
    } finally {
      yield this.#connection.exec('PRAGMA temp_store = MEMORY');
    }
    yield this.#statements.all(sql.truncateLog);
  }

  /** Where SQLite had no room, it has taken back what it began. */
  readonly #explainFullDisk = (error: unknown): unknown =>
    this.#errors.diagnose(error) === 'full' ? this.#errors.full(error) : error;
}
