/** A worked example of the contract for a state machine on disk. Its state is a SQLite file. */
import { dirname } from 'node:path';
import type { AppliedEntry, EntryContext, SnapshotContext, StateMachine } from '@raft/core';
import type { Application, Call, Sql } from './machine/application.js';
import { DatabaseFile, sync } from './machine/database-file.js';
import { Group, quietly } from './machine/group.js';
import { loadSchema, migrate, resetBookkeeping, type VersionChange } from './machine/schema.js';
import { type Attempt, attempt, read, unwrap } from './machine/statements.js';

export type { Application, Call, Command, Operation, Query, Sql } from './machine/application.js';
export { connect } from './machine/connection.js';
export { resetBookkeeping, sync };

export class SqliteMachine implements StateMachine<Call, unknown, Call, unknown> {
  readonly version: number;
  readonly commandTypes: string[];
  readonly #application: Application;
  readonly #file: DatabaseFile;
  /** The version that each command which this member proposes has to wait for. */
  readonly #awaited = new WeakMap<Call, number>();
  #group!: Group;
  #schemaVersion = 0;

  constructor(path: string, application: Application) {
    this.#application = application;
    this.version = application.migrations.length;
    this.commandTypes = Object.keys(application.commands);
    this.#file = new DatabaseFile(path);
    try {
      this.#file.open();
      this.#load();
      // No entry makes the first version, so it has no time.
      if (this.#schemaVersion === 0) this.onVersionChange({ index: 0, version: 1, wallTime: 0 });
    } catch (cause) {
      this.#file.close();
      throw new Error(`cannot open ${path}: ${(cause as Error).message}`, { cause });
    }
  }

  validate(call: Call): void {
    const { input, since } = find(this.#application.commands, call.type);
    input.parse(call.input);
    // A new database has no rows on which a trial could show what the command needs.
    const needed = since ?? (this.#group.applied === 0 ? this.version : 1);
    this.#awaited.set(call, needed);
    if (needed > this.#schemaVersion || this.#schemaVersion === this.version) return;
    quietly(() => this.#try(call).isUnprepared && this.#awaited.set(call, this.version));
  }

  /** A command in the log gets 1, or the node would skip it, although members with older code may have applied it. */
  versionOf(call: Call): number {
    return this.#awaited.get(call) ?? 1;
  }

  apply(entry: AppliedEntry<Call>): unknown {
    const { type } = entry.command;
    const run = (sql: Sql): Attempt => {
      const result = this.#attempt(sql, entry.command, entry);
      const lacksSchema = 'rejected' in result.outcome && result.isUnprepared && this.#schemaVersion < this.version;
      if (!lacksSchema && (this.#application.commands[type]?.since ?? 1) <= this.#schemaVersion) return result;
      // A rejection would lose a write that members with older code may have acknowledged.
      throw new Error(`${type} needs a later migration. Let it branch on entry.version, and do not raise its since`);
    };
    return unwrap(this.#group.guard(() => this.#group.add(entry.index, entry.wallTime, run))).value;
  }

  /** The leader calls this before it raises the version, so that a migration that fails on real rows stops nobody. */
  tryVersionChange(entry: VersionChange): void {
    this.#group.alone(entry.wallTime, () => migrate(this.#file, this.#application.migrations, entry, 'trial'));
  }

  /** All members migrate at this entry, completely or not at all. */
  onVersionChange(entry: VersionChange): void {
    this.#group.guard(() => {
      this.#group.alone(entry.wallTime, () => migrate(this.#file, this.#application.migrations, entry, 'real'));
      this.#load();
    });
  }

  query({ type, input }: Call): unknown {
    const query = find(this.#application.queries, type);
    if ((query.since ?? 1) > this.#schemaVersion) throw new Error(`${type} needs version ${query.since} everywhere`);
    return query.run(this.#read, query.input.parse(input));
  }

  /** Members compare it, and one that differs from a majority stops. An empty digest is not compared. */
  digest(): string {
    return String(this.#group.guard(() => this.#file.db.sql('SELECT digest FROM _raft'))[0]!.digest ?? '');
  }

  lastApplied(): number {
    return this.#read<{ applied: number }>('SELECT applied FROM _raft')[0]!.applied;
  }

  resultAt(index: number): { value: unknown } | undefined {
    const [row] = this.#read<{ outcome: string }>('SELECT outcome FROM _raft_results WHERE entry = ?', index);
    return row && unwrap(JSON.parse(row.outcome));
  }

  persistThrough(index: number): { bytes: number } {
    this.#group.commit(index);
    // SQLite syncs the main file whenever it writes to it, so only the WAL is left.
    for (const path of [`${this.#file.path}-wal`, dirname(this.#file.path)]) sync(path);
    const [size] = this.#read('SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size');
    return { bytes: Number(size?.bytes) };
  }

  async *snapshot(context?: SnapshotContext): AsyncGenerator<Uint8Array> {
    this.#group.commit(context?.index);
    yield* this.#file.stream();
  }

  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    try {
      await this.#file.writeDraft(snapshot);
      this.#group.commit();
      this.#file.replaceByDraft();
    } finally {
      this.#file.removeDraft();
    }
    this.#load();
    this.persistThrough(context?.index ?? this.#group.applied);
  }

  /** Call it after the node has stopped. If the last commit fails, the next start applies those entries again. */
  close(): void {
    quietly(() => this.#group.flush());
    this.#file.close();
  }

  #load(): void {
    this.#schemaVersion = loadSchema(this.#file.db, this.#application.migrations);
    this.#group = new Group(this.#file);
  }

  /** The `sql` of queries. It is safe at any time, also after an `await`. */
  readonly #read: Sql = (text, ...parameters) => {
    this.#group.flush();
    return read(this.#file.db, text, parameters);
  };

  #attempt(step: Sql, { type, input }: Call, entry: EntryContext): Attempt {
    return attempt(this.#file.db, step, (sql) => find(this.#application.commands, type).run(sql, input, entry));
  }

  /** Runs a command and undoes it, to see whether it has to wait for a migration. */
  #try(call: Call): Attempt {
    const entry = { index: this.#group.applied + 1, term: 0, clusterTime: 0, wallTime: Date.now() };
    const run = () => this.#attempt(this.#file.db.sql, call, { ...entry, version: this.#schemaVersion });
    return this.#group.alone(entry.wallTime, () => this.#group.guard(run));
  }
}

function find<T>(operations: Readonly<Record<string, T>>, type: string): T {
  if (!Object.hasOwn(operations, type)) throw new Error(`type must be one of: ${Object.keys(operations).join(', ')}`);
  return operations[type]!;
}
