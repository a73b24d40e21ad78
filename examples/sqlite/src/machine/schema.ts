/** The state machine's own tables, and the application's migrations. */
import { crc32 } from 'node:zlib';
import type { Connection } from './connection.js';
import type { DatabaseFile } from './database-file.js';
import { beginDigest, withoutTriggers } from './digest.js';

type Stored = { applied: number; version: number; scripts?: string | null };
export type VersionChange = { readonly index: number; readonly version: number; readonly wallTime: number };

/** Creates the state machine's own tables, or resets them for a new log. The version of the schema is kept. */
export const resetBookkeeping = `
  CREATE TABLE IF NOT EXISTS _raft AS SELECT 0 AS applied, 1 AS version;
  CREATE TABLE IF NOT EXISTS _raft_results (entry INTEGER PRIMARY KEY, outcome TEXT NOT NULL);
  UPDATE _raft SET applied = 0; DELETE FROM _raft_results;`;
/** `scripts` has a hash of each migration that has run, and `digested` is the index at which `digest` was stored. */
const addColumns = 'ALTER TABLE _raft ADD scripts; ALTER TABLE _raft ADD digest; ALTER TABLE _raft ADD digested';
/** Gives `last_insert_rowid()` and `changes()` values that do not depend on where a group began. No entry has index 0. */
export const resetCounters = "REPLACE INTO _raft_results VALUES (0, '')";
/** With one of these words, a script may act differently inside a transaction, or leave something on the connection. */
const needsCopy = /\b(PRAGMA|BEGIN|COMMIT|END|ROLLBACK|SAVEPOINT|RELEASE|VACUUM|ATTACH|TEMP|TEMPORARY|DEFERRED)\b/i;
export const deferredKeys = "SELECT 1 FROM sqlite_schema WHERE sql LIKE '%DEFERRABLE%DEFERRED%'";
const hashesOf = (scripts: string[]): string[] => scripts.map((script) => String(crc32(script.replace(/\s/g, ''))));

/** Checks that the code suits the database, and returns the version of its schema. */
export function loadSchema(db: Connection, migrations: readonly string[]): number {
  db.exec('BEGIN');
  if (db.sql('SELECT 1 FROM sqlite_schema').length === 0) db.exec(`${resetBookkeeping} UPDATE _raft SET version = 0`);
  const { applied, version, scripts } = db.sql<Stored>('SELECT * FROM _raft')[0]!;
  if (version > migrations.length) throw new Error(`its schema has version ${version}. Deploy code that has it`);
  const hashes = hashesOf(migrations.slice(0, version));
  const changed = scripts?.match(/\d+/g)?.findIndex((hash, at) => hash !== hashes[at]) ?? -1;
  if (changed >= 0) throw new Error(`migration ${changed + 1} is not the one that has run. Put it back, and append`);
  if (scripts === undefined) db.exec(addColumns);
  // If code without a digest has applied entries, there is none until the next migration.
  db.exec(`UPDATE _raft SET scripts = '${hashes}', digest = iif(digested = applied, digest, NULL)`);
  withoutTriggers(db, () => applied === 0 && beginDigest(db));
  db.exec('COMMIT');
  return version;
}

/** Runs the migrations up to the entry's version. Call it in a transaction, which a trial does not commit. */
export function migrate(file: DatabaseFile, all: readonly string[], entry: VersionChange, run: 'trial' | 'real'): void {
  const current = Number(file.db.sql('SELECT version FROM _raft')[0]!.version);
  // An adopted database may have the version already.
  const hashes = hashesOf(all.slice(0, Math.max(current, entry.version)));
  const record = `UPDATE _raft SET applied = ${entry.index}, version = ${hashes.length}, scripts = '${hashes}'`;
  const scripts = [...all.slice(current, entry.version), record];
  try {
    if (scripts.slice(0, -1).some((script) => needsCopy.test(script) || file.db.sql(deferredKeys).length > 0)) {
      // SQLite ignores `PRAGMA foreign_keys` in a transaction. So these run on a copy, and a rename makes them atomic.
      file.db.exec('COMMIT');
      file.changeDraft([...scripts.map((script) => (db: Connection) => db.exec(script)), beginDigest]);
      if (run === 'real') file.replaceByDraft();
    } else {
      withoutTriggers(file.db, () => scripts.map((script) => file.db.exec(`${resetCounters}; ${script}`)));
      beginDigest(file.db);
      if (run === 'real') file.db.exec('COMMIT');
    }
  } catch (cause) {
    throw new Error(`the migration to version ${entry.version} failed: ${(cause as Error).message}`, { cause });
  } finally {
    file.removeDraft();
  }
}
