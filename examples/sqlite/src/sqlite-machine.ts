/** A state machine whose state is a SQLite file. It knows nothing of the application, so copy it as it is. */
import * as fs from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import {
  type AppliedEntry,
  CommandRejected,
  type EntryContext,
  type SnapshotContext,
  type StateMachine,
} from '@raft/core';

type Value = string | number | null;
/** Runs one statement, and returns its rows. Each text stays prepared, so pass all values as parameters. */
export type Sql = <Row = Record<string, Value>>(text: string, ...parameters: Value[]) => Row[];

/** A command or a query. */
export interface Operation<Input = unknown> {
  /** Throws for bad input, as a schema of zod does. A command gets its input as it was sent, without defaults or transforms. */
  readonly input: { parse(input: unknown): Input };
  /** The first version of the schema that has what it needs. Default 1. */
  readonly since?: number;
}

export interface Command<Input = unknown> extends Operation<Input> {
  /** Must be synchronous and deterministic, and return JSON. `CommandRejected` or a violated constraint undoes its writes. */
  run(sql: Sql, input: Input, entry: EntryContext): unknown;
}

export interface Query<Input = unknown> extends Operation<Input> {
  /** Must not write. */
  run(sql: Sql, input: Input): unknown;
}

export interface Application {
  /** The SQL that makes version 1 of the schema, then version 2, and so on. Only ever append. */
  readonly migrations: readonly string[];
  readonly commands: Readonly<Record<string, Command>>;
  readonly queries: Readonly<Record<string, Query>>;
}

export interface Call {
  readonly type: string;
  readonly input: unknown;
}

interface Statement {
  all(...parameters: Value[]): unknown[];
  run(...parameters: Value[]): unknown;
}

/** Hides the differences between `node:sqlite` and better-sqlite3, which a Node before 24 needs. */
export function connect(path: string, { readOnly = false } = {}) {
  const require = createRequire(import.meta.url);
  const database =
    Number.parseInt(process.versions.node, 10) >= 24
      ? new (require('node:sqlite').DatabaseSync)(path, { readOnly })
      : new (require('better-sqlite3'))(path, { readonly: readOnly, timeout: 0 });
  const prepared = new Map<string, { statement: Statement; hasRows: boolean }>();
  const sql: Sql = <Row>(text: string, ...parameters: Value[]) => {
    if (!prepared.has(text)) {
      const statement = database.prepare(text);
      prepared.set(text, { statement, hasRows: statement.reader ?? statement.columns().length > 0 });
    }
    const { statement, hasRows } = prepared.get(text)!;
    if (hasRows) return statement.all(...parameters).map((row) => ({ ...(row as Row) }));
    statement.run(...parameters);
    return [];
  };
  return {
    sql,
    exec: (script: string): void => database.exec(script),
    inTransaction: (): boolean => database.inTransaction ?? database.isTransaction,
    close: (): void => database.close(),
  };
}

/** Creates the state machine's own tables, or resets them for a new log. The version of the schema is kept. */
export const resetBookkeeping = `
  CREATE TABLE IF NOT EXISTS _raft AS SELECT 0 AS applied, 1 AS version;
  CREATE TABLE IF NOT EXISTS _raft_results (entry INTEGER PRIMARY KEY, outcome TEXT NOT NULL);
  UPDATE _raft SET applied = 0;
  DELETE FROM _raft_results;`;

/** The entries of this time share one commit, which is not synced: after a crash, Raft applies the lost ones again. */
const groupMs = 10;
/** As many as `StateMachine.resultAt` asks for. */
const keptResults = 10_000;

type Entry = AppliedEntry<Call> & EntryContext;
type Outcome = { value: unknown } | { rejected: string; reason?: unknown };

export class SqliteMachine implements StateMachine<Call, unknown, Call, unknown> {
  readonly version: number;
  readonly commandTypes: string[];
  readonly #path: string;
  readonly #application: Application;
  #db!: ReturnType<typeof connect>;
  /** For snapshots. It stays open, because closing any descriptor of the file would release SQLite's lock. */
  #file: number | undefined;
  /** The entries of the open transaction. */
  readonly #group: { entry: Entry; outcome: Outcome }[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** Identifies the snapshot for which the file is kept unchanged. */
  #reader: symbol | undefined;
  #failure: unknown;

  constructor(path: string, application: Application) {
    this.#path = path;
    this.#application = application;
    this.version = application.migrations.length;
    this.commandTypes = Object.keys(application.commands);
    this.#open();
    fs.rmSync(`${path}.restoring`, { force: true });
  }

  validate({ type, input }: Call): void {
    find(this.#application.commands, type).input.parse(input);
  }

  versionOf({ type }: Call): number {
    return this.#application.commands[type]?.since ?? 1;
  }

  apply(applied: AppliedEntry<Call>): unknown {
    // A node always sets the optional fields.
    const entry = applied as Entry;
    const outcome = this.#write(() => this.#attempt(entry));
    this.#group.push({ entry, outcome });
    this.#timer ??= setTimeout(() => {
      try {
        this.#commit();
      } catch {
        // Every later call throws it, which stops the member.
      }
    }, groupMs);
    return unwrap(outcome).value;
  }

  /** All members migrate at this entry. An adopted database may have the version already. */
  onVersionChange({ index, version }: EntryContext): void {
    this.#write(() => {
      for (const script of this.#application.migrations.slice(this.#stored().version, version)) this.#db.exec(script);
      this.#db.sql('UPDATE _raft SET version = max(version, ?)', version);
    });
    this.#commit(index);
  }

  query({ type, input }: Call): unknown {
    const query = find(this.#application.queries, type);
    if ((query.since ?? 1) > this.#stored().version)
      throw new Error(`${type} needs version ${query.since} on all members`);
    return query.run(this.#db.sql, query.input.parse(input));
  }

  lastApplied(): number {
    return this.#stored().applied;
  }

  resultAt(index: number): { value: unknown } | undefined {
    const [row] = this.#db.sql<{ outcome: string }>('SELECT outcome FROM _raft_results WHERE entry = ?', index);
    return row && unwrap(JSON.parse(row.outcome));
  }

  persistThrough(index: number): { bytes: number } {
    this.#persist(index);
    const [size] = this.#db.sql('SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size');
    return { bytes: Number(size?.bytes) };
  }

  /** Streams the file itself. While SQLite's own checkpoints are off, later writes change only its WAL. */
  async *snapshot(context?: SnapshotContext): AsyncGenerator<Uint8Array> {
    this.#commit(context?.index);
    const reader = Symbol();
    this.#reader = reader;
    try {
      this.#db.exec('PRAGMA wal_checkpoint(TRUNCATE); PRAGMA wal_autocheckpoint = 0');
      const buffer = Buffer.allocUnsafe(1024 * 1024);
      for (let position = 0; this.#reader === reader; ) {
        const { bytesRead } = await promisify(fs.read)(this.#file!, buffer, 0, buffer.length, position);
        if (bytesRead === 0 && this.#reader === reader) return;
        position += bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
      throw new Error('the database was closed, restored or captured again during the snapshot');
    } finally {
      if (this.#reader === reader) this.#db.exec('PRAGMA wal_autocheckpoint = 1000');
    }
  }

  /** A crash leaves the old database or the new one. */
  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    const draft = `${this.#path}.restoring`;
    await pipeline(snapshot, fs.createWriteStream(draft, { flush: true }));
    // The old WAL must be gone for good before the rename: SQLite would apply it to the new file.
    this.#commit();
    this.#db.exec('PRAGMA journal_mode = DELETE');
    this.close();
    sync(dirname(this.#path));
    fs.renameSync(draft, this.#path);
    sync(dirname(this.#path));
    this.#open();
    this.#persist(context?.index);
  }

  /** Call it after the node has stopped. */
  close(): void {
    if (this.#file === undefined) return;
    try {
      if (this.#failure === undefined) this.#commit();
    } finally {
      this.#db.close();
      fs.closeSync(this.#file);
      this.#file = this.#reader = undefined;
    }
  }

  #open(): void {
    // SQLite would create a database and delete that WAL, which may hold the latest data of a file that was moved.
    const sizeOf = (path: string): number => fs.statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    if (sizeOf(this.#path) === 0 && sizeOf(`${this.#path}-wal`) > 0)
      throw new Error(
        `${this.#path} is missing, but its -wal file is there. Put the database back, or move that file with it`,
      );
    this.#db = connect(this.#path);
    const { sql, exec, close } = this.#db;
    try {
      exec('PRAGMA locking_mode = EXCLUSIVE');
      const names = sql('SELECT name FROM sqlite_schema').map(({ name }) => name);
      if (names.length > 0 && !names.includes('_raft')) {
        throw new Error('it has data that the other members would never get. Move it elsewhere, and adopt it');
      }
      exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 8388608');
      if (names.length === 0) exec(`BEGIN; ${resetBookkeeping} ${this.#application.migrations[0]}\n; COMMIT`);
      // After a kill or a failed sync, the WAL may be only in the system's cache. This writes its pages again.
      exec('PRAGMA wal_checkpoint(TRUNCATE)');
      const { version } = this.#stored();
      if (version > this.version) throw new Error(`its schema has version ${version}. Deploy code that has it`);
      this.#file = fs.openSync(this.#path, 'r');
    } catch (cause) {
      close();
      throw new Error(`cannot open ${this.#path}: ${(cause as Error).message}`, { cause });
    }
  }

  #stored(): { applied: number; version: number } {
    if (this.#failure !== undefined) throw this.#failure;
    return this.#db.sql<{ applied: number; version: number }>('SELECT applied, version FROM _raft')[0]!;
  }

  /** Runs `work` in the open transaction. A failure may have undone earlier entries, so nothing is read or written after it. */
  #write<T>(work: () => T): T {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      if (!this.#db.inTransaction()) this.#db.sql('BEGIN');
      return work();
    } catch (error) {
      this.#failure = error;
      throw error;
    }
  }

  #attempt(entry: Entry): Outcome {
    const { sql, exec, inTransaction } = this.#db;
    const run = (at: Entry) => find(this.#application.commands, at.command.type).run(sql, at.command.input, at);
    try {
      sql('SAVEPOINT entry');
      const value = run(entry) ?? null;
      sql('RELEASE entry');
      return { value };
    } catch (error) {
      if (!isRejection(error)) throw error;
      if (inTransaction()) exec('ROLLBACK TO entry; RELEASE entry');
      else {
        // OR ROLLBACK has undone the whole group, which is another on each member.
        sql('BEGIN');
        for (const earlier of this.#group) if ('value' in earlier.outcome) run(earlier.entry);
      }
      return { rejected: error.message, reason: error.reason };
    }
  }

  /** Commits the group, together with its results and its index. */
  #commit(index = this.#group.at(-1)?.entry.index): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { sql } = this.#db;
    this.#write(() => {
      for (const { entry, outcome } of this.#group.splice(0)) {
        sql('INSERT INTO _raft_results VALUES (?, ?)', entry.index, JSON.stringify(outcome));
      }
      if (index !== undefined) {
        sql('DELETE FROM _raft_results WHERE entry <= ?', index - keptResults);
        sql('UPDATE _raft SET applied = ?', index);
      }
      sql('COMMIT');
    });
  }

  /** SQLite syncs the main file whenever it writes to it, so only the WAL is left. */
  #persist(index: number | undefined): void {
    this.#commit(index);
    sync(`${this.#path}-wal`);
    sync(dirname(this.#path));
  }
}

function find<T>(operations: Readonly<Record<string, T>>, type: string): T {
  if (!Object.hasOwn(operations, type)) throw new Error(`type must be one of: ${Object.keys(operations).join(', ')}`);
  return operations[type]!;
}

/** Only what happens on every member is a rejection. A full or failing disk is none. */
function isRejection(error: unknown): error is Error & { reason?: unknown } {
  const { code, errcode } = Object(error);
  const constraint = 19;
  return error instanceof CommandRejected || /^SQLITE_CONSTRAINT/.test(code) || (errcode & 0xff) === constraint;
}

function unwrap(outcome: Outcome): { value: unknown } {
  if ('rejected' in outcome) throw new CommandRejected(outcome.rejected, outcome.reason);
  return outcome;
}

/** Makes a file, or the names in a directory, survive a power cut. */
export function sync(path: string): void {
  const isDirectory = fs.statSync(path).isDirectory();
  if (isDirectory && process.platform === 'win32') return;
  const descriptor = fs.openSync(path, isDirectory ? 'r' : 'r+');
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}
