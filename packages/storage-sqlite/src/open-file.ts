import type { BatchOp, LoggerLike, RangeOptions } from '@raft/core';
import type { BatchSize, KeyRange, MaybePromise, StorageEngine, StoredRecord, StoreErrors } from '@raft/core/storage';
import { chainResult, SideFiles, translateErrors } from '@raft/core/storage';
import { type Database, type DatabaseOptions, openDatabase } from './database.js';
import type { SqliteConnection } from './driver.js';
import { lacksTemporaryFile } from './errors.js';
import { inspectFiles, logNoticeCheck } from './inspect-files.js';
import { checkStructure } from './reads.js';
import type { Records } from './records.js';
import { type Statements, sql } from './statements.js';
import { perform, type Steps } from './steps.js';
import { SyncTracker } from './sync-tracker.js';
import type { WriteAheadLog } from './write-ahead-log.js';

/** Everything that touches the disk, in this thread or in another. One operation at a time. */
export interface SqliteFile extends Required<StorageEngine> {
  /** Empties the change buffer. Needs no sync: the records are the same before and after. */
  merge(): MaybePromise<void>;
  /** Moves the log into the database file. */
  checkpoint(): MaybePromise<void>;
  /** See `SideFiles.acceptLoss`. */
  acceptLoss(): MaybePromise<void>;
}

export interface FileOptions extends DatabaseOptions {
  /** A descriptor of the database file. The caller closes it, after the file. */
  readonly descriptor: number;
  readonly allowsLoss: boolean;
  readonly logger: LoggerLike;
  /** Whether this thread has nothing else to do, and may wait for a slow sync. */
  readonly mayBlock: boolean;
}

/** One connection to the database file, with its log and sync mark, in the calling thread. */
export class OpenFile implements SqliteFile {
  readonly #sideFiles: SideFiles;
  readonly #tracker: SyncTracker;
  readonly #connection: SqliteConnection;
  readonly #errors: StoreErrors;
  readonly #statements: Statements;
  readonly #records: Records;
  readonly #log: WriteAheadLog;
  readonly #mayBlock: boolean;
  #hasCheckpointFailed = false;

  private constructor({ connection, statements, records, log }: Database, sideFiles: SideFiles, options: FileOptions) {
    this.#sideFiles = sideFiles;
    this.#tracker = new SyncTracker(sideFiles, options.descriptor, log);
    this.#connection = connection;
    this.#errors = options.errors;
    this.#statements = statements;
    this.#records = records;
    this.#log = log;
    this.#mayBlock = options.mayBlock;
  }

  static async open(options: FileOptions): Promise<OpenFile> {
    const { file, descriptor, settings, errors, logger, allowsLoss } = options;
    const sideFiles = new SideFiles({ mark: `${file}-synced`, lost: `${file}-lost`, errors, logger });
    let database: Database | undefined;
    try {
      const inspection = { file, descriptor, sideFiles, errors, sync: settings.sync, allowsLoss };
      inspectFiles(inspection);
      database = await openDatabase(options, logNoticeCheck(inspection));
      return new OpenFile(database, sideFiles, options);
    } catch (error) {
      try {
        database?.log.close();
        await database?.connection.close();
      } finally {
        sideFiles.close();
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
    const commit = (): MaybePromise<boolean> => this.#records.write(ops, size);
    const committed = translateErrors(
      this.#tracker.needsEpoch ? () => chainResult(perform(this.#beginGeneration()), commit) : commit,
      this.#explainFailure,
    );
    return chainResult(committed, (isAppended) => {
      this.#tracker.committed(isAppended);
      if (!flush) return;
      this.#tracker.syncing();
      return chainResult(this.#sync(committed instanceof Promise), () => this.#tracker.synced());
    });
  }

  merge(): MaybePromise<void> {
    this.#tracker.committed();
    return translateErrors(() => this.#records.merge(), this.#explainFailure);
  }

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

  acceptLoss(): void {
    this.#sideFiles.acceptLoss();
  }

  async close(): Promise<void> {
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
      this.#sideFiles.close();
    }
  }

  #sync(isDriverAsynchronous: boolean): MaybePromise<void> {
    if (isDriverAsynchronous) return this.#log.syncInPool();
    return this.#mayBlock ? this.#log.sync() : this.#log.syncInPoolIfSlow();
  }

  /**
   * Raises the epoch, and leaves the log notice in the database file, while the log's first transaction removes it. So
   * whoever replays the log no longer sees the notice, and a file that shows it has been parted from its log.
   */
  *#beginGeneration(): Steps {
    yield this.#connection.exec(sql.addLogNotice);
    // After a failed checkpoint, the log's generation goes on, and writes must not depend on another checkpoint.
    if (!this.#hasCheckpointFailed) yield this.#checkpoint(sql.checkpoint);
    yield this.#connection.exec(sql.dropLogNotice);
    yield chainResult(this.#statements.all(sql.epoch), ([row]) =>
      this.#tracker.epochRaised(Number(row?.schema_version)),
    );
  }

  #checkpoint(statement: string): MaybePromise<void> {
    this.#tracker.checkpointing();
    this.#hasCheckpointFailed = true;
    return chainResult(this.#statements.all(statement), ([row]) => {
      this.#hasCheckpointFailed = row?.busy !== 0 || row.log !== row.checkpointed;
      if (!this.#hasCheckpointFailed) this.#tracker.checkpointed();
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
