import { chainResult, type MaybePromise, type SqlValue } from '@raft/core/storage';
import type { SqliteConnection, SqliteRow, SqliteStatement } from './driver.js';

/*
 * Why a rowid table with a unique index on the key, and not the shorter WITHOUT ROWID: there, values live in the tree of
 * the keys, where a page must hold four cells and appending splits pages in the middle. In a rowid table new records go
 * to the end of the tree, whatever their key. Measured (Node 20, SQLite 3.53, ext4, 4 KiB pages, synced, consecutive
 * 12-byte keys, medians): 64 KiB values 296 against 394 µs, 512 KiB 1.77 against 2.30 ms, 128 × 256 B 493 against 551
 * µs. Pages of 8 or 16 KiB gain about 10 % for large values and lose as much for small batches, so the default stays.
 *
 * STRICT and NOT NULL: a driver that binds anything else than bytes fails instead of storing something else.
 */
export const createTables = `CREATE TABLE IF NOT EXISTS kv (
  key BLOB NOT NULL PRIMARY KEY,
  sum INTEGER NOT NULL,
  value BLOB NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS change_buffer (
  position INTEGER PRIMARY KEY,
  batch BLOB NOT NULL
) STRICT`;

/** An update in place keeps its rowid, so that a record that is written again and again leaves the index alone. */
function upsert(rows: number): string {
  const values = Array.from({ length: rows }, () => '(?,?,?)').join(',');
  const update = 'ON CONFLICT (key) DO UPDATE SET sum = excluded.sum, value = excluded.value';
  return `INSERT INTO kv (key, sum, value) VALUES ${values} ${update}`;
}

export const sql = Object.freeze({
  begin: 'BEGIN IMMEDIATE',
  commit: 'COMMIT',
  rollback: 'ROLLBACK',
  delete: 'DELETE FROM kv WHERE key = ?',
  deleteRange: 'DELETE FROM kv WHERE key >= ? AND key < ?',
  get: 'SELECT sum, value FROM kv WHERE key = ?',
  ascending: 'SELECT key, sum, value FROM kv WHERE key >= ? AND key < ? ORDER BY key LIMIT ?',
  descending: 'SELECT key, sum, value FROM kv WHERE key >= ? AND key < ? ORDER BY key DESC LIMIT ?',
  buffer: 'INSERT INTO change_buffer (batch) VALUES (?)',
  buffered: 'SELECT batch FROM change_buffer ORDER BY position',
  clearBuffer: 'DELETE FROM change_buffer',
  checkpoint: 'PRAGMA wal_checkpoint(PASSIVE)',
  truncateLog: 'PRAGMA wal_checkpoint(TRUNCATE)',
  /**
   * Any change of the schema raises the epoch. Setting it by its pragma is forbidden in SQLite's defensive mode.
   * The view is the *log notice*: see `OpenFile`. Earlier releases drop a view of this name at their first write.
   */
  addLogNotice: "CREATE VIEW IF NOT EXISTS new_epoch AS SELECT 'a log follows'",
  dropLogNotice: 'DROP VIEW IF EXISTS new_epoch',
  logNotice: "SELECT 1 FROM sqlite_schema WHERE name = 'new_epoch' AND sql LIKE '%a log follows%'",
  epoch: 'PRAGMA schema_version',
  integrity: 'PRAGMA integrity_check',
});

/** The statements of one connection, each prepared when it is first used. */
export class Statements {
  readonly #connection: SqliteConnection;
  readonly #prepared = new Map<string, SqliteStatement>();
  readonly #upserts: string[] = [];

  constructor(connection: SqliteConnection) {
    this.#connection = connection;
  }

  run(text: string, params: readonly SqlValue[] = []): MaybePromise<void> {
    return chainResult(this.#statement(text), (statement) => statement.run(params));
  }

  all(text: string, params: readonly SqlValue[] = []): MaybePromise<readonly SqliteRow[]> {
    return chainResult(this.#statement(text), (statement) => statement.all(params));
  }

  upsertOf(rows: number): string {
    this.#upserts[rows] ??= upsert(rows);
    return this.#upserts[rows];
  }

  #statement(text: string): MaybePromise<SqliteStatement> {
    const known = this.#prepared.get(text);
    if (known !== undefined) return known;
    return chainResult(this.#connection.prepare(text), (statement) => {
      this.#prepared.set(text, statement);
      return statement;
    });
  }
}
