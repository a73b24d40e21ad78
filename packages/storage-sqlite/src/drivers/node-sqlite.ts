import type { DatabaseSync } from 'node:sqlite';
import type { SqlValue } from '@raft/core/storage';
import type { SqliteConnection, SqliteDriver, SqliteRow, SqliteStatement } from '../driver.js';

/** An empty array with backing memory. */
const emptyBlob = new Uint8Array(new ArrayBuffer(1), 0, 0);

/** `node:sqlite` passes SQLite the array's address. An empty array may have none, and would be bound as NULL. */
const bindable = (value: SqlValue): SqlValue => (typeof value !== 'number' && value.length === 0 ? emptyBlob : value);

function prepare(database: DatabaseSync, sql: string): SqliteStatement {
  const statement = database.prepare(sql);
  return {
    run: (params) => {
      statement.run(...params.map(bindable));
    },
    all: (params) => statement.all(...params.map(bindable)) as SqliteRow[],
  };
}

function connect(database: DatabaseSync): SqliteConnection {
  return {
    exec: (sql) => database.exec(sql),
    prepare: (sql) => prepare(database, sql),
    close: () => database.close(),
  };
}

/** The synchronous driver over Node's own `node:sqlite`. Throws under `--no-experimental-sqlite`. */
export function loadNodeSqlite(): SqliteDriver {
  // Not an import, which would fail before another driver can be picked, or the version of Node is checked.
  const sqlite = process.getBuiltinModule('node:sqlite');
  if (sqlite === undefined) throw new Error('node:sqlite is disabled');
  return {
    name: 'node:sqlite',
    open: (path) => connect(new sqlite.DatabaseSync(path)),
  };
}
