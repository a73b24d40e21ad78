import { createRequire } from 'node:module';
import type Database from 'better-sqlite3';
import type { LoadedDriver, SqliteConnection, SqliteDriver, SqliteRow, SqliteStatement } from '../driver.js';
import { importNative } from './import-native.js';

function prepare(database: Database.Database, sql: string): SqliteStatement {
  const statement = database.prepare<unknown[], SqliteRow>(sql);
  return {
    run: (params) => {
      statement.run(params);
    },
    all: (params) => statement.all(params),
  };
}

function connect(database: Database.Database): SqliteConnection {
  return {
    exec: (sql) => {
      database.exec(sql);
    },
    prepare: (sql) => prepare(database, sql),
    close: () => {
      database.close();
    },
  };
}

/** The file from which Node loaded the library. Resolving its name again would fail in some bundles. */
function fileOf(library: typeof Database): string | undefined {
  return Object.values(createRequire(process.execPath).cache).find((module) => module?.exports === library)?.filename;
}

/** The library's own types must not reach our declarations: users need not have them. */
type Library = new (path: string, options: { timeout: number }) => object;

export function betterSqlite3Driver(BetterSqlite3: Library): SqliteDriver {
  return {
    name: 'better-sqlite3',
    open: (path) => connect(new BetterSqlite3(path, { timeout: 0 }) as Database.Database),
  };
}

/** The synchronous driver over the npm package `better-sqlite3`. Rejects when it is not installed or not built. */
export async function loadBetterSqlite3(): Promise<LoadedDriver> {
  const { default: BetterSqlite3 } = await importNative<{ default: typeof Database }>('better-sqlite3');
  // The package loads its native part with the first connection: find out now, while another driver can be picked.
  new BetterSqlite3(':memory:').close();
  return { driver: betterSqlite3Driver(BetterSqlite3), module: fileOf(BetterSqlite3) ?? 'better-sqlite3' };
}
