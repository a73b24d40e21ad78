import type { BatchOp, RangeOptions } from '@raft/core';
import {
  type BatchSize,
  type Claim,
  chainResult,
  claim,
  type KeyRange,
  type MaybePromise,
  SideFiles,
  type StorageEngine,
  type StoredRecord,
  type StoreErrors,
  translateErrors,
} from '@raft/core/storage';
import { Checkpointer } from './checkpointer.js';
import { type Database, openDatabase } from './database.js';
import { closeDescriptor, openDescriptor } from './descriptors.js';
import type { SqliteConnection } from './driver.js';
import { pickDriver } from './drivers/pick.js';
import { lacksTemporaryFile } from './errors.js';
import { inspectFiles } from './inspect-files.js';
import type { SqliteSettings } from './options.js';
import { checkStructure } from './reads.js';
import type { Records } from './records.js';
import { type Statements, sql } from './statements.js';
import { perform, type Steps } from './steps.js';
import { SyncTracker } from './sync-tracker.js';
import type { WriteAheadLog } from './write-ahead-log.js';

export interface EngineOptions {
  readonly settings: SqliteSettings;
  readonly errors: StoreErrors;
  readonly allowsLoss: boolean;
  /** Called when it is time for `SqliteEngine.checkpoint`. */
  readonly onCheckpointDue: () => void;
}

interface Parts extends Database {
  readonly driverName: string;
  readonly file: Claim;
  readonly sideFiles: SideFiles;
  readonly tracker: SyncTracker;
}

/** The storage engine on one connection to the database file, which it owns. */
export class SqliteEngine implements StorageEngine {
  readonly driverName: string;
  readonly checkpointer: Checkpointer;
  readonly sideFiles: SideFiles;
  readonly #tracker: SyncTracker;
  readonly #connection: SqliteConnection;
  readonly #file: Claim;
  readonly #errors: StoreErrors;
  readonly #statements: Statements;
  readonly #records: Records;
  readonly #log: WriteAheadLog;

  private constructor(
    { driverName, connection, statements, records, log, file, sideFiles, tracker }: Parts,
    { settings, errors, onCheckpointDue }: EngineOptions,
  ) {
    this.driverName = driverName;
    this.sideFiles = sideFiles;
    this.#tracker = tracker;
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
    const { settings, errors, allowsLoss } = options;
    const { sync, logger } = settings;
    const driver = await pickDriver(settings.driver);
    const { path, release } = claim(settings.path, 'file', errors);
    const sideFiles = new SideFiles({ mark: `${path}-synced`, lost: `${path}-lost`, errors, logger });
    let isInUse = false;
    let descriptor: number | undefined;
    const file: Claim = {
      path,
      release() {
        release();
        sideFiles.close();
        if (descriptor !== undefined) closeDescriptor(descriptor, isInUse);
      },
    };
    let database: Database | undefined;
    try {
      descriptor = openDescriptor(path);
      inspectFiles({ file: path, descriptor, sideFiles, errors, sync, allowsLoss });
      database = await openDatabase({ driver, file: path, settings, errors });
      const tracker = new SyncTracker(sideFiles, descriptor, database.log);
      return new SqliteEngine({ ...database, driverName: driver.name, file, sideFiles, tracker }, options);
    } catch (error) {
      isInUse = errors.diagnose(error) === 'in-use';
      try {
        database?.log.close();
        await database?.connection.close();
      } finally {
        file.release();
      }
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
   * Without `flush`, the batch goes into the same log but is not synced. A power cut then loses only a suffix of
   * complete batches, because the frames' checksums are chained.
   */
  write(ops: readonly BatchOp[], flush: boolean, size: BatchSize): MaybePromise<void> {
    const commit = (): MaybePromise<void> => this.#records.write(ops, size);
    const committed = translateErrors(
      this.#tracker.needsEpoch ? () => chainResult(this.#raiseEpoch(), commit) : commit,
      this.#explainFailure,
    );
    return chainResult(committed, () => {
      this.checkpointer.wrote(size);
      this.#tracker.committed();
      if (!flush) return;
      this.#tracker.syncing();
      // Sync in a thread if the driver is asynchronous, and inline otherwise.
      const synced = committed instanceof Promise ? this.#log.syncInThread() : this.#log.sync();
      return chainResult(synced, () => this.#tracker.synced());
    });
  }

  /** Empties the change buffer. Needs no sync: the records are the same before and after. */
  merge(): MaybePromise<void> {
    this.#tracker.committed();
    return translateErrors(() => this.#records.merge(), this.#explainFailure);
  }

  /** Moves the log into the database file, without waiting for anything. */
  checkpoint(): MaybePromise<void> {
    return translateErrors(() => this.#checkpoint(sql.checkpoint), this.#explainFailure);
  }

  /** Rewrites the database without its free pages, then empties the log. */
  compact(): MaybePromise<void> {
    return translateErrors(() => perform(this.#vacuum()), this.#explainFailure);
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
      this.#tracker.closed();
    } finally {
      this.#file.release();
    }
  }

  #raiseEpoch(): MaybePromise<void> {
    const read = chainResult(this.#connection.exec(sql.raiseEpoch), () => this.#statements.all(sql.epoch));
    return chainResult(read, ([row]) => this.#tracker.epochRaised(Number(row?.schema_version)));
  }

  #checkpoint(statement: string): MaybePromise<void> {
    this.#tracker.checkpointing();
    return chainResult(this.#statements.all(statement), ([row]) => {
      if (row?.busy === 0 && row.log === row.checkpointed) this.#tracker.checkpointed();
    });
  }

  *#vacuum(): Steps {
    yield this.#records.merge();
    yield this.#checkpoint(sql.truncateLog);
    // The copy of the whole database is too large for the memory.
    yield this.#connection.exec('PRAGMA temp_store = FILE');
    try {
      yield this.#connection.exec('VACUUM');
    } catch (error) {
      if (this.#errors.diagnose(error) === 'full') {
        // The partial copy is in the log, and has filled the disk.
        this.#tracker.transactionFailed();
        yield this.#checkpoint(sql.truncateLog);
      }
      if (!lacksTemporaryFile(error)) throw error;
      throw this.#errors.unavailable('no temporary file can be written, nothing was changed. Set SQLITE_TMPDIR', error);
    } finally {
      yield this.#connection.exec('PRAGMA temp_store = MEMORY');
    }
    yield this.#checkpoint(sql.truncateLog);
  }

  /** On a full disk, SQLite has rolled the transaction back. */
  readonly #explainFailure = (error: unknown): unknown => {
    this.#tracker.transactionFailed();
    return this.#errors.diagnose(error) === 'full' ? this.#errors.full(error) : error;
  };
}
