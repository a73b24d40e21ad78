import { dirname } from 'node:path';
import { type StoreErrors, syncDirectory } from '@raft/core/storage';
import type { SqliteConnection, SqliteDriver, SqliteRow } from './driver.js';
import { applicationId, formatVersion } from './file-header.js';
import type { FileSettings } from './options.js';
import { checkStructure } from './reads.js';
import { Records } from './records.js';
import { createTables, Statements, sql } from './statements.js';
import { WriteAheadLog } from './write-ahead-log.js';

async function query(connection: SqliteConnection, text: string): Promise<readonly SqliteRow[]> {
  const statement = await connection.prepare(text);
  return await statement.all([]);
}

/** The one value of a pragma's one row. */
async function pragma(connection: SqliteConnection, name: string): Promise<unknown> {
  const [row] = await query(connection, `PRAGMA ${name}`);
  return row === undefined ? undefined : Object.values(row)[0];
}

/**
 * The per-connection pragmas, set before the file is first accessed.
 *
 * Exclusive mode takes SQLite's lock at the first access and holds it until the connection closes or the process exits.
 * A single connection needs no shared memory file and no lock call per transaction, and avoids the races between
 * connections (sqlite.org/wal.html#walresetbug).
 */
function connectionPragmas({ pageCacheBytes, mmapBytes, walCheckpointBytes }: FileSettings): string {
  return `
    PRAGMA locking_mode = EXCLUSIVE;
    PRAGMA busy_timeout = 0;
    -- SQLite syncs checkpoints. Commits are synced by WriteAheadLog.
    PRAGMA synchronous = NORMAL;
    -- On macOS fsync does not reach the platter. Without effect elsewhere.
    PRAGMA fullfsync = ON;
    PRAGMA checkpoint_fullfsync = ON;
    PRAGMA cache_size = -${Math.ceil(pageCacheBytes / 1024)};
    PRAGMA mmap_size = ${mmapBytes};
    -- The log is emptied by the checkpointer, not inside a commit, and keeps its length: overwriting is faster to sync
    -- than growing (55 against 90 µs for a page).
    PRAGMA wal_autocheckpoint = 0;
    PRAGMA journal_size_limit = ${2 * walCheckpointBytes};
    -- What a statement may have to take back is kept in memory: a batch is no larger, and there may be no other place to write.
    PRAGMA temp_store = MEMORY;
    PRAGMA cell_size_check = ON;
    PRAGMA trusted_schema = OFF;`;
}

/** SQLite has no checksums on its pages: a corrupt one can hide records, which no read would notice. */
async function verify(connection: SqliteConnection, isFormat1: boolean, errors: StoreErrors): Promise<void> {
  const [problem] = await checkStructure(new Statements(connection));
  if (problem !== undefined) throw errors.corrupt(`the database is corrupt (${problem.replaceAll('\n', ' ')})`);
  const tables = { kv: 'key*,sum,value', ...(!isFormat1 && { change_buffer: 'position*,batch' }) };
  for (const [table, expected] of Object.entries(tables)) {
    const columns = await query(connection, `PRAGMA table_info(${table})`);
    const found = columns.map(({ name, pk }) => `${name}${pk === 0 ? '' : '*'}`.toLowerCase()).join();
    if (found !== expected) throw errors.corrupt(`the definition of the table ${table} is corrupt`);
  }
}

/** Rejects a foreign file before changing it. Returns whether tables are missing: the file is new, or has format 1. */
async function inspect(connection: SqliteConnection, errors: StoreErrors): Promise<{ lacksTables: boolean }> {
  const id = await pragma(connection, 'application_id');
  const version = await pragma(connection, 'user_version');
  if (id === applicationId) {
    if (version !== 1 && version !== formatVersion) throw errors.tooNew(Number(version));
    await verify(connection, version === 1, errors);
    return { lacksTables: version === 1 };
  }
  const tables = await query(connection, 'SELECT name FROM sqlite_schema LIMIT 1');
  if (id !== 0 || tables.length > 0) throw errors.foreign('the file is a SQLite database of another application');
  return { lacksTables: true };
}

async function create(connection: SqliteConnection): Promise<void> {
  await connection.exec(`BEGIN IMMEDIATE;
    ${createTables};
    PRAGMA application_id = ${applicationId};
    PRAGMA user_version = ${formatVersion};
    COMMIT`);
}

export interface DatabaseOptions {
  readonly driver: SqliteDriver;
  /** The database's real path, with links resolved. */
  readonly file: string;
  readonly settings: FileSettings;
  readonly errors: StoreErrors;
}

async function prepareFile(
  connection: SqliteConnection,
  options: DatabaseOptions,
  onLogNotice: () => void,
): Promise<void> {
  const { file, settings, errors } = options;
  await connection.exec(connectionPragmas(settings));
  const { lacksTables } = await inspect(connection, errors);
  if ((await query(connection, sql.logNotice)).length > 0) onLogNotice();
  const mode = await pragma(connection, 'journal_mode = WAL');
  if (mode !== 'wal') throw errors.refused(`the driver cannot switch SQLite to write-ahead logging (it says ${mode})`);
  if (lacksTables) await create(connection);
  await connection.exec(sql.dropLogNotice);
  /*
   * A crashed process may have left unsynced writes in the log. They would be read and acted on now, and lost in the
   * next power cut. A checkpoint syncs both files. It also rewrites pages that an earlier failed sync left marked as
   * clean in the page cache.
   */
  await query(connection, sql.truncateLog);
  /*
   * Makes the directory entries of the database and its log durable, and the removal of the rollback journal from the
   * switch to WAL. SQLite does this on the first sync of a log that it created, but not of one that it found.
   */
  syncDirectory(dirname(file));
}

export interface Database {
  readonly connection: SqliteConnection;
  readonly statements: Statements;
  readonly records: Records;
  readonly log: WriteAheadLog;
}

/** Opens and locks the file, creates what is missing, and recovers from a crash. `onLogNotice` may throw to reject the file. */
export async function openDatabase(options: DatabaseOptions, onLogNotice: () => void): Promise<Database> {
  const connection = await options.driver.open(options.file);
  try {
    await prepareFile(connection, options, onLogNotice);
    const statements = new Statements(connection);
    const records = new Records(statements);
    await records.recover(options.errors);
    return { connection, statements, records, log: new WriteAheadLog(options.file) };
  } catch (error) {
    await connection.close();
    throw error;
  }
}
