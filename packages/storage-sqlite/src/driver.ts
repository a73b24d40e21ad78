import type { MaybePromise, SqlValue } from '@raft/core/storage';

/** A row by the names of its columns; blobs as `Uint8Array`, integers as `number`. */
export type SqliteRow = Readonly<Record<string, unknown>>;

/**
 * What the storage needs of a SQLite library (3.37 or newer). Errors carry SQLite's result code as `code`
 * (`'SQLITE_FULL'`, `'SQLITE_IOERR_FSYNC'`) or as the number `errcode`.
 */
export interface SqliteDriver {
  readonly name: string;
  /** Opens or creates the database file at `path`, an absolute path. */
  open(path: string): MaybePromise<SqliteConnection>;
}

export interface LoadedDriver {
  readonly driver: SqliteDriver;
  /** What a worker thread requires to get the same library. Absent: the driver runs in the calling thread. */
  readonly module?: string;
}

export interface SqliteConnection {
  exec(sql: string): MaybePromise<void>;
  prepare(sql: string): MaybePromise<SqliteStatement>;
  /** Closes the connection and every statement prepared on it. */
  close(): MaybePromise<void>;
}

/** `params` are copied, at the latest when the statement has run. */
export interface SqliteStatement {
  /** Runs a statement that returns no rows. */
  run(params: readonly SqlValue[]): MaybePromise<void>;
  /** Runs a statement that returns rows, to its end. */
  all(params: readonly SqlValue[]): MaybePromise<readonly SqliteRow[]>;
}
