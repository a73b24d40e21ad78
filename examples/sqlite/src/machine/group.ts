/** Lets entries share one commit, which is not synced: after a crash, Raft applies the lost ones again. */
import type { Sql } from './application.js';
import { isLocal } from './connection.js';
import type { DatabaseFile } from './database-file.js';
import { deferredKeys, resetCounters } from './schema.js';
import { type Attempt, type Outcome, rejectionOf } from './statements.js';

const groupMs = 10;
/** A group keeps its statements in memory, so the entry that takes it beyond this size is its last. */
const maxGroupBytes = 4 * 1024 * 1024;
/** As many as `StateMachine.resultAt` asks for. */
const keptResults = 10_000;

export class Group {
  applied: number;
  /** The statements of the open transaction. */
  #steps: { run(): unknown; time: number | undefined; hasFailed: boolean }[] = [];
  #bytes = 0;
  /** Its outcomes as JSON, by index. */
  readonly #results = new Map<number, string>();
  /** SQLite checks a deferred foreign key only at the commit, so each command then needs its own. */
  #hasDeferredKeys: boolean | undefined;
  readonly #timer = setTimeout(() => quietly(() => this.flush()), groupMs);
  #failure: unknown;

  constructor(private readonly file: DatabaseFile) {
    this.applied = Number(file.db.sql('SELECT applied FROM _raft')[0]!.applied);
  }

  /** A failure of `work` may have undone earlier entries, so every later call throws it, which stops the member. */
  guard<T>(work: () => T): T {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      return work();
    } catch (error) {
      this.#failure ??= error;
      throw error;
    }
  }

  /** Runs a command in the open transaction, and undoes its writes if it is rejected. Call it within `guard`. */
  add(index: number, time: number, run: (sql: Sql) => Attempt): Outcome {
    if (this.#results.size === 0) this.file.db.sql('BEGIN');
    this.#hasDeferredKeys ??= this.file.db.sql(deferredKeys).length > 0;
    this.file.time = time;
    for (const text of [resetCounters, 'SAVEPOINT _raft']) this.#step(text);
    const earlierSteps = this.#steps.length;
    const { outcome, changesSchema } = run(this.#step);
    const finish = (outcome: Outcome): Outcome => {
      this.#results.set(index, JSON.stringify(outcome));
      if (this.#hasDeferredKeys || changesSchema || this.#bytes > maxGroupBytes) this.#end(index);
      else this.#step('RELEASE _raft');
      return outcome;
    };
    if ('rejected' in outcome) this.#undo(earlierSteps);
    try {
      return finish(outcome);
    } catch (error) {
      if (isLocal(error)) throw error;
      // The result is no JSON, or a deferred key has refused the commit, which keeps the savepoint.
      this.#undo(earlierSteps);
      return finish(rejectionOf(error));
    } finally {
      if (changesSchema) this.#hasDeferredKeys = undefined;
      this.applied = index;
      this.file.time = undefined;
      if (this.#results.size === 1) this.#timer.refresh();
    }
  }

  /** Commits the group, together with its results and this index. */
  commit(index = this.applied): void {
    this.guard(() => this.#end(index));
  }

  /** Commits the group if it has entries. Even a read can undo the open transaction, as a sort does on a full disk. */
  flush(): void {
    if (this.file.time !== undefined) throw this.#failure ?? new Error('a command must use its own sql');
    this.guard(() => this.#results.size > 0 && this.commit());
  }

  /** Runs `work` after the group's commit, in a transaction that is undone unless `work` commits it. */
  alone<T>(time: number, work: () => T): T {
    this.flush();
    try {
      this.file.time = time;
      this.file.db.sql('BEGIN');
      return work();
    } finally {
      this.file.time = undefined;
      this.guard(() => this.file.db.inTransaction() && this.file.db.sql('ROLLBACK'));
    }
  }

  /** Runs a statement of the group, and keeps it for `#undo`, unless no later entry will join the group. */
  readonly #step = ((text, ...parameters) => {
    const { values, run } = this.file.db.bind(text, parameters);
    const step = { run, time: this.file.time, hasFailed: true };
    if (this.#bytes <= maxGroupBytes) this.#steps.push(step);
    this.#bytes += text.length + bytesOf(values);
    const rows = run();
    step.hasFailed = false;
    return rows;
  }) as Sql;

  #undo(earlierSteps: number): void {
    this.#steps.length = earlierSteps;
    if (this.file.db.inTransaction()) return void this.file.db.sql('ROLLBACK TO _raft');
    // `OR ROLLBACK` has undone the whole group, which is another on each member. This brings the earlier entries back.
    this.file.db.sql('BEGIN');
    for (const { run, time, hasFailed } of this.#steps) {
      this.file.time = time;
      try {
        run();
      } catch (error) {
        if (!hasFailed || isLocal(error) || !this.file.db.inTransaction()) throw error;
      }
    }
  }

  #end(index: number): void {
    const { sql } = this.file.db;
    if (this.#results.size === 0) sql('BEGIN');
    const results = [...this.#results].map(([index, outcome]) => `"${index}":${JSON.stringify(outcome)}`);
    sql('INSERT INTO _raft_results SELECT key, value FROM json_each(?)', `{${results}}`);
    sql('DELETE FROM _raft_results WHERE entry <= ?', index - keptResults);
    sql('UPDATE _raft SET applied = ?, digested = ?', index, index);
    sql('COMMIT');
    this.applied = index;
    this.#steps = [];
    this.#bytes = 0;
    this.#results.clear();
  }
}

/** For callers that cannot stop the member. The next call of `guard` does that. */
export function quietly(work: () => unknown): void {
  try {
    work();
  } catch {}
}

/** Estimates the memory that a statement's values take. */
function bytesOf(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return Object(value).length ?? 8;
  return Object.values(value).reduce((sum: number, item) => sum + bytesOf(item), 64);
}
