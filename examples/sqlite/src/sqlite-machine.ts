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
  /**
   * Must be synchronous and deterministic, and return JSON. `CommandRejected`, or an error that SQLite finds in the data,
   * rejects the command and undoes its writes. Any other error stops the member.
   */
  run(sql: Sql, input: Input, entry: EntryContext): unknown;
}

export interface Query<Input = unknown> extends Operation<Input> {
  /** Its `sql` only reads. */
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
  all(...parameters: Value[]): object[];
  run(...parameters: Value[]): unknown;
}

/** The errors that running a statement gives on every member, such as a violated constraint or malformed JSON. */
const dataErrors = new WeakSet<object>();

/**
 * Hides the differences between `node:sqlite` and better-sqlite3, which a Node before 24 needs. Both enforce foreign keys.
 * `now` replaces the clock of `CURRENT_TIMESTAMP`, `CURRENT_DATE` and `CURRENT_TIME`.
 */
export function connect(path: string, { readOnly = false, now }: { readOnly?: boolean; now?: () => number } = {}) {
  const require = createRequire(import.meta.url);
  const database =
    Number.parseInt(process.versions.node, 10) >= 24
      ? new (require('node:sqlite').DatabaseSync)(path, { readOnly })
      : new (require('better-sqlite3'))(path, { readonly: readOnly, timeout: 0 });
  if (now !== undefined) {
    const timestamp = () => new Date(now()).toISOString().replace('T', ' ').slice(0, 19);
    database.function('current_timestamp', timestamp);
    database.function('current_date', () => timestamp().slice(0, 10));
    database.function('current_time', () => timestamp().slice(11));
  }
  const prepared = new Map<string, { statement: Statement; hasRows: boolean }>();
  const prepare = (text: string) => {
    const statement = database.prepare(text);
    // node:sqlite would ignore the rest.
    if (verbOf(text.slice(statement.sourceSQL?.length ?? text.length)))
      throw new Error(`more than one statement: ${text}`);
    (statement.safeIntegers ?? statement.setReadBigInts).call(statement, true);
    prepared.set(text, { statement, hasRows: statement.reader ?? statement.columns().length > 0 });
    return prepared.get(text)!;
  };
  const sql: Sql = <Row>(text: string, ...parameters: Value[]) => {
    const { statement, hasRows } = prepared.get(text) ?? prepare(text);
    try {
      if (hasRows) return statement.all(...parameters).map(withNumbers) as Row[];
      statement.run(...parameters);
      return [];
    } catch (error) {
      if (originOf(error) === 'statement') dataErrors.add(error as Error);
      throw error;
    }
  };
  return {
    sql,
    exec: (script: string): void => database.exec(script),
    /** After a change of the schema, a prepared statement may have the wrong columns, or fail only when it runs. */
    forgetStatements: (): void => prepared.clear(),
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
/** A group keeps its statements in memory, so the entry that takes it beyond this size is its last. */
const maxGroupBytes = 4 * 1024 * 1024;
/** As many as `StateMachine.resultAt` asks for. */
const keptResults = 10_000;
const chunkBytes = 1024 * 1024;

/** The statements that an application may run. Others could end the group's transaction, or change only this member. */
const queryVerbs = /^(SELECT|WITH|VALUES)$/;
const commandVerbs = /^(SELECT|WITH|VALUES|INSERT|REPLACE|UPDATE|DELETE|SAVEPOINT|RELEASE)$/;
const schemaVerbs = /^(CREATE|ALTER|DROP|ANALYZE|REINDEX)$/;
/** Also allowed: the undoing of a command's own savepoint, and a limit on the size, which acts as a full disk does. */
const otherCommands = /^\s*(ROLLBACK\s+(TRANSACTION\s+)?TO|PRAGMA\s+max_page_count)\b/i;
/** With one of these words, a script may act differently inside a transaction, or leave something on the connection. */
const needsCopy = /\b(PRAGMA|BEGIN|COMMIT|END|ROLLBACK|SAVEPOINT|RELEASE|VACUUM|ATTACH|TEMP|TEMPORARY|DEFERRED)\b/i;
/** Gives `last_insert_rowid()` and `changes()` values that do not depend on where a group began. No entry has index 0. */
const resetCounters = "REPLACE INTO _raft_results VALUES (0, '')";

type Entry = AppliedEntry<Call> & EntryContext;
type Outcome = { value: unknown } | { rejected: string; reason?: unknown };
type Step = { text: string; parameters: Value[]; time: number | undefined; hasFailed: boolean };

export class SqliteMachine implements StateMachine<Call, unknown, Call, unknown> {
  readonly version: number;
  readonly commandTypes: string[];
  readonly #path: string;
  /** Where a restore or a migration prepares the next database. */
  readonly #draft: string;
  readonly #application: Application;
  #db!: ReturnType<typeof connect>;
  /** For snapshots. It stays open, because closing any descriptor of the file would release SQLite's lock. */
  #file: number | undefined;
  /** The statements of the open transaction. */
  #group: Step[] = [];
  #groupBytes = 0;
  /** Its outcomes as JSON, by index. */
  readonly #results = new Map<number, string>();
  #applied = 0;
  #schemaVersion = 0;
  /** SQLite checks a deferred foreign key only at the commit, so each command then needs its own. */
  #hasDeferredKeys = false;
  /** The statements that have passed the checks for queries, or those for commands. */
  readonly #checked = { reads: new Set<string>(), writes: new Set<string>() };
  /** The time of the entry, while one is applied. */
  #time: number | undefined;
  readonly #now = (): number => this.#time ?? Date.now();
  #timer: NodeJS.Timeout | undefined;
  /** Identifies the snapshot for which the file is kept unchanged. */
  #reader: symbol | undefined;
  #failure: unknown;

  constructor(path: string, application: Application) {
    this.#path = path;
    this.#draft = `${path}.restoring`;
    this.#application = application;
    this.version = application.migrations.length;
    this.commandTypes = Object.keys(application.commands);
    this.#open();
    try {
      this.#removeDraft();
      // No entry makes the first version, so it has no time.
      if (this.#schemaVersion === 0) this.onVersionChange({ index: 0, version: 1, wallTime: 0 });
    } catch (error) {
      this.close();
      throw error;
    }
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
    const outcome = this.#write(() => this.#attempt(entry), entry.wallTime);
    this.#timer ??= setTimeout(() => {
      try {
        this.#commit();
      } catch {
        // Every later call throws it, which stops the member.
      }
    }, groupMs);
    return unwrap(outcome).value;
  }

  /**
   * All members migrate at this entry, completely or not at all. An adopted database may have the version already.
   * Each script has the effect that it would have on a new connection, outside any transaction.
   */
  onVersionChange({ index, version, wallTime }: Pick<EntryContext, 'index' | 'version' | 'wallTime'>): void {
    const scripts = this.#application.migrations.slice(this.#schemaVersion, version);
    const record = `UPDATE _raft SET applied = ${index}, version = max(version, ${version})`;
    this.#commit();
    this.#write(() => {
      try {
        if (scripts.some((script) => this.#hasDeferredKeys || needsCopy.test(script)))
          this.#migrateCopy(scripts, record);
        else for (const script of [...scripts, `${record}; COMMIT`]) this.#db.exec(`${resetCounters}; ${script}`);
      } catch (cause) {
        throw new Error(`the migration to version ${version} failed: ${(cause as Error).message}`, { cause });
      }
      this.#load();
    }, wallTime);
  }

  query({ type, input }: Call): unknown {
    this.#checkFailure();
    const query = find(this.#application.queries, type);
    if ((query.since ?? 1) > this.#schemaVersion)
      throw new Error(`${type} needs version ${query.since} on all members`);
    return query.run(this.#read, query.input.parse(input));
  }

  lastApplied(): number {
    return this.#read<{ applied: number }>('SELECT applied FROM _raft')[0]!.applied;
  }

  resultAt(index: number): { value: unknown } | undefined {
    const [row] = this.#read<{ outcome: string }>('SELECT outcome FROM _raft_results WHERE entry = ?', index);
    return row && unwrap(JSON.parse(row.outcome));
  }

  persistThrough(index: number): { bytes: number } {
    this.#persist(index);
    const [size] = this.#read('SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size');
    return { bytes: Number(size?.bytes) };
  }

  /** Streams the file itself. While SQLite's own checkpoints are off, later writes change only its WAL. */
  async *snapshot(context?: SnapshotContext): AsyncGenerator<Uint8Array> {
    this.#commit(context?.index);
    const reader = Symbol();
    this.#reader = reader;
    try {
      this.#db.exec('PRAGMA wal_checkpoint(TRUNCATE); PRAGMA wal_autocheckpoint = 0');
      const buffer = Buffer.allocUnsafe(chunkBytes);
      for (let position = 0; this.#reader === reader; ) {
        const { bytesRead } = await promisify(fs.read)(this.#file!, buffer, 0, buffer.length, position);
        if (bytesRead === 0 && this.#reader === reader) return;
        position += bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
      throw new Error('the database was closed, replaced or captured again during the snapshot');
    } finally {
      if (this.#reader === reader) this.#db.exec('PRAGMA wal_autocheckpoint = 1000');
    }
  }

  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    try {
      // This sync leaves little to do for the later one, which blocks the event loop.
      const draft = fs.createWriteStream(this.#draft, { flush: true });
      // A pipeline can fail while its file is still being opened, which would create the draft after its removal.
      await pipeline(snapshot, draft).finally(() => new Promise((closed) => draft.close(closed)));
      this.#commit();
      this.#replaceByDraft();
    } finally {
      this.#removeDraft();
    }
    this.#persist(context?.index);
  }

  /** Call it after the node has stopped. */
  close(): void {
    if (this.#file === undefined) return;
    try {
      if (this.#failure === undefined && this.#group.length > 0) this.#commit();
    } finally {
      clearTimeout(this.#timer);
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
    this.#db = connect(this.#path, { now: this.#now });
    const { sql, exec, close } = this.#db;
    try {
      exec('PRAGMA locking_mode = EXCLUSIVE');
      const names = sql('SELECT name FROM sqlite_schema').map(({ name }) => name);
      if (names.length > 0 && !names.includes('_raft')) {
        throw new Error('it has data that the other members would never get. Move it elsewhere, and adopt it');
      }
      exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 8388608');
      if (names.length === 0) exec(`BEGIN; ${resetBookkeeping} UPDATE _raft SET version = 0; COMMIT`);
      // After a kill or a failed sync, the WAL may be only in the system's cache. This writes its pages again.
      exec('PRAGMA wal_checkpoint(TRUNCATE)');
      this.#load();
      const version = this.#schemaVersion;
      if (version > this.version) throw new Error(`its schema has version ${version}. Deploy code that has it`);
      this.#file = fs.openSync(this.#path, 'r');
    } catch (cause) {
      close();
      throw new Error(`cannot open ${this.#path}: ${(cause as Error).message}`, { cause });
    }
  }

  #load(): void {
    const [stored] = this.#db.sql<{ applied: number; version: number }>('SELECT applied, version FROM _raft');
    ({ applied: this.#applied, version: this.#schemaVersion } = stored!);
    this.#noteSchema();
  }

  #noteSchema(): void {
    this.#db.forgetStatements();
    this.#hasDeferredKeys =
      this.#db.sql("SELECT 1 FROM sqlite_schema WHERE sql LIKE '%DEFERRABLE%DEFERRED%'").length > 0;
  }

  #checkFailure(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** The `sql` of queries. It is safe at any time, also after an `await`. */
  readonly #read: Sql = <Row>(text: string, ...parameters: Value[]) => {
    this.#checkFailure();
    if (this.#time !== undefined) throw new Error('a command must use its own sql');
    // A read that fails, as a sort does on a full disk, can undo the open transaction.
    if (this.#group.length > 0) this.#commit();
    if (this.#checked.reads.has(text)) return this.#db.sql<Row>(text, ...parameters);
    if (!queryVerbs.test(verbOf(text))) throw new Error(`a query can only SELECT, also from pragma_NAME(): ${text}`);
    // This setting is slow to change. One run with it is enough, except for `optimize`, which writes only sometimes.
    this.#db.exec('PRAGMA query_only = ON');
    try {
      const rows = this.#db.sql<Row>(text, ...parameters);
      if (!/optimize/i.test(text)) this.#checked.reads.add(text);
      return rows;
    } finally {
      this.#db.exec('PRAGMA query_only = OFF');
    }
  };

  /** Runs `work` in the open transaction. A failure may have undone earlier entries, so nothing is read or written after it. */
  #write<T>(work: () => T, time?: number): T {
    this.#checkFailure();
    try {
      this.#time = time;
      if (!this.#db.inTransaction()) {
        if (this.#group.length > 0) throw new Error('SQLite has undone entries that were applied');
        this.#db.sql('BEGIN');
      }
      return work();
    } catch (error) {
      this.#failure ??= error ?? new Error('a command has thrown null or undefined');
      throw this.#failure;
    } finally {
      this.#time = undefined;
    }
  }

  /** Runs a statement of the group, and keeps it for `#redo`, unless no later entry will join the group. */
  #step<Row>(text: string, ...parameters: Value[]): Row[] {
    if (this.#groupBytes > maxGroupBytes) return this.#db.sql<Row>(text, ...parameters);
    const step = { text, parameters: parameters.map(copyOf), time: this.#time, hasFailed: true };
    this.#group.push(step);
    this.#groupBytes += text.length + bytesOf(parameters);
    const rows = this.#db.sql<Row>(text, ...parameters);
    step.hasFailed = false;
    return rows;
  }

  /** `OR ROLLBACK` undoes the whole group, which is another on each member. This brings the earlier entries back. */
  #redo(): void {
    this.#db.sql('BEGIN');
    for (const { text, parameters, time, hasFailed } of this.#group) {
      this.#time = time;
      try {
        this.#db.sql(text, ...parameters);
      } catch (error) {
        if (!hasFailed || originOf(error) === 'member' || !this.#db.inTransaction()) throw error;
      }
    }
  }

  #attempt(entry: Entry): Outcome {
    const effects = { changesSchema: false };
    const finish = (outcome: Outcome): Outcome => {
      const commitsNow = this.#hasDeferredKeys || effects.changesSchema || this.#groupBytes > maxGroupBytes;
      // A commit that a deferred key refuses keeps the savepoint.
      if (!commitsNow) this.#step('RELEASE _raft');
      this.#results.set(entry.index, JSON.stringify(outcome));
      this.#applied = entry.index;
      if (commitsNow) this.#endGroup();
      if (effects.changesSchema) this.#noteSchema();
      return outcome;
    };
    this.#step(resetCounters);
    this.#step('SAVEPOINT _raft');
    const earlierSteps = this.#group.length;
    try {
      return finish({ value: this.#run(entry, effects) ?? null });
    } catch (error) {
      this.#checkFailure();
      if (!(error instanceof CommandRejected || dataErrors.has(error as Error))) throw error;
      this.#group.length = earlierSteps;
      if (this.#db.inTransaction()) this.#db.sql('ROLLBACK TO _raft');
      else this.#redo();
      return finish({ rejected: (error as Error).message, reason: (error as CommandRejected).reason });
    }
  }

  #run(entry: Entry, effects: { changesSchema: boolean }): unknown {
    const { type, input } = entry.command;
    let isRunning = true;
    /** A command cannot go on after this error, even if it catches it. */
    let fatal: unknown;
    const sql: Sql = (text, ...parameters) => {
      if (!isRunning) throw new Error(`${type} has used its sql after it returned`);
      if (fatal !== undefined) throw fatal;
      if (!this.#checked.writes.has(text)) {
        if (checkCommand(text)) effects.changesSchema = true;
        else this.#checked.writes.add(text);
      }
      if (effects.changesSchema) this.#db.forgetStatements();
      try {
        return this.#step(text, ...parameters);
      } catch (error) {
        if (originOf(error) === 'member') this.#failure = error;
        if (this.#failure !== undefined || !this.#db.inTransaction()) fatal = error;
        throw error;
      }
    };
    try {
      const value = find(this.#application.commands, type).run(sql, input, entry);
      if (value instanceof Promise) {
        value.catch(() => {});
        throw new Error(`${type} must be synchronous`);
      }
      if (fatal !== undefined) throw fatal;
      if (effects.changesSchema && this.#db.sql('SELECT 1 FROM temp.sqlite_schema').length > 0)
        throw new Error(`${type} must drop its temporary tables, which a restart would lose`);
      return value;
    } finally {
      isRunning = false;
    }
  }

  /** Commits the group, together with its results and its index. */
  #commit(index = this.#applied): void {
    this.#applied = index;
    this.#write(() => this.#endGroup());
  }

  #endGroup(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const results = [...this.#results].map(([index, outcome]) => `"${index}":${JSON.stringify(outcome)}`);
    this.#db.sql('INSERT INTO _raft_results SELECT key, value FROM json_each(?)', `{${results}}`);
    this.#db.sql('DELETE FROM _raft_results WHERE entry <= ?', this.#applied - keptResults);
    this.#db.sql('UPDATE _raft SET applied = ?', this.#applied);
    this.#db.sql('COMMIT');
    this.#group = [];
    this.#groupBytes = 0;
    this.#results.clear();
  }

  /** SQLite ignores `PRAGMA foreign_keys` in a transaction. So these scripts run on a copy, and a rename makes them atomic. */
  #migrateCopy(scripts: readonly string[], record: string): void {
    this.#reader = undefined;
    this.#db.exec('COMMIT; PRAGMA wal_checkpoint(TRUNCATE)');
    try {
      const buffer = Buffer.allocUnsafe(chunkBytes);
      for (let position = 0, bytes = 1; bytes > 0; position += bytes) {
        bytes = fs.readSync(this.#file!, buffer, 0, buffer.length, position);
        fs.appendFileSync(this.#draft, buffer.subarray(0, bytes));
      }
      for (const script of [...scripts, record]) {
        const copy = connect(this.#draft, { now: this.#now });
        try {
          // This leaves nothing in a WAL, which the rename would not move.
          copy.exec('PRAGMA synchronous = OFF; PRAGMA journal_mode = DELETE');
          copy.exec(script);
          if (copy.inTransaction()) throw new Error('a script has BEGIN without COMMIT');
        } finally {
          copy.close();
        }
      }
      this.#replaceByDraft();
    } finally {
      this.#removeDraft();
    }
  }

  /** A crash leaves the old database or the new one. */
  #replaceByDraft(): void {
    const { mode } = fs.fstatSync(this.#file!);
    // Some mounts give all files one mode, and refuse to set it.
    if (fs.statSync(this.#draft).mode !== mode) fs.chmodSync(this.#draft, mode);
    sync(this.#draft);
    // The old WAL must be gone for good before the rename: SQLite would apply it to the new file.
    this.#db.exec('PRAGMA journal_mode = DELETE');
    this.close();
    sync(dirname(this.#path));
    fs.renameSync(this.#draft, this.#path);
    sync(dirname(this.#path));
    this.#open();
  }

  #removeDraft(): void {
    for (const suffix of ['', '-journal', '-wal', '-shm']) fs.rmSync(this.#draft + suffix, { force: true });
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

/** The first word of a statement, after any comments. */
function verbOf(text: string): string {
  return /^(?:[\s;]|--[^\n]*|\/\*.*?(?:\*\/|$))*(\w*)/s.exec(text)![1]!.toUpperCase();
}

/** Throws for a statement that no command may run, and returns whether it changes the schema. */
function checkCommand(text: string): boolean {
  const verb = verbOf(text);
  const isAllowed = commandVerbs.test(verb) || schemaVerbs.test(verb) || otherCommands.test(text);
  if (isAllowed && !/\b_raft(_results)?\b/i.test(text)) return schemaVerbs.test(verb);
  throw new Error(`a command must leave the transaction, the connection and the tables of Raft alone: ${text}`);
}

/** Whether an error of SQLite follows from the statement and the data, or from this member's disk, memory or file. */
function originOf(error: unknown): 'statement' | 'member' | undefined {
  const { code, errcode } = Object(error);
  // node:sqlite has numbers for the same four result codes.
  if (errcode !== undefined) return [1, 18, 19, 20].includes(errcode & 0xff) ? 'statement' : 'member';
  if (/^SQLITE_(ERROR|TOOBIG|CONSTRAINT|MISMATCH)/.test(code)) return 'statement';
  return /^(UNKNOWN_)?SQLITE_/.test(code) ? 'member' : undefined;
}

/** Left to themselves, one driver would round an integer above 2^53, and the other would fail. */
function withNumbers(row: object): object {
  const copy: Record<string, unknown> = { ...row };
  for (const name in copy) {
    if (typeof copy[name] !== 'bigint') continue;
    copy[name] = Number(copy[name]);
    if (!Number.isSafeInteger(copy[name]))
      throw new CommandRejected(`${name} is too large for a number: CAST it AS TEXT`);
  }
  return copy;
}

/** The drivers also take a buffer, or an object of named parameters. A command may change those after the call. */
function copyOf<T>(value: T): T {
  // A slice keeps its whole string in memory, and joining makes a new one.
  if (typeof value === 'string') return ` ${value}`.slice(1) as T;
  if (typeof value !== 'object' || value === null) return value;
  if (ArrayBuffer.isView(value))
    return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength)) as T;
  if (Array.isArray(value)) return value.map(copyOf) as T;
  // Both drivers ignore what is nested deeper, or refuse it.
  const isValue = (item: unknown): boolean => typeof item === 'string' || ArrayBuffer.isView(item);
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, isValue(item) ? copyOf(item) : item]),
  ) as T;
}

/** Estimates the memory that a statement's parameters take. */
function bytesOf(value: unknown, depth = 2): number {
  if (typeof value === 'string') return value.length;
  if (ArrayBuffer.isView(value)) return value.byteLength;
  if (typeof value !== 'object' || value === null || depth === 0) return 8;
  return Object.values(value).reduce((sum: number, item) => sum + bytesOf(item, depth - 1), 100);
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
