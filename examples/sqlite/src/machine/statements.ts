/** The `sql` of commands and queries. It refuses what could end the group's transaction, or change only this member. */
import { CommandRejected, RaftError } from '@raft/core';
import type { Parameter, Sql } from './application.js';
import { type Connection, isLocal, verbOf } from './connection.js';
import { withoutTriggers } from './digest.js';

export type Outcome = { value: unknown } | { rejected: string; reason?: unknown };
/** `isUnprepared`: the last error, even if the command has caught it, came from preparing a statement. */
export type Attempt = { outcome: Outcome; changesSchema: boolean; isUnprepared: boolean };

const queryVerbs = /^(SELECT|WITH|VALUES)$/i;
const commandVerbs = /^(SELECT|WITH|VALUES|INSERT|REPLACE|UPDATE|DELETE|SAVEPOINT|RELEASE)$/i;
const schemaVerbs = /^(CREATE|ALTER|DROP|ANALYZE|REINDEX)$/i;
/** Also allowed: the undoing of a command's own savepoint, and a limit on the size, which acts as a full disk does. */
const otherCommands = /^\s*(ROLLBACK\s+(TRANSACTION\s+)?TO|PRAGMA\s+max_page_count)\b/i;
const temporaryTables = "SELECT 1 FROM temp.sqlite_schema WHERE name NOT GLOB '_raft_*'";
const knownReads = new Set<string>();

export function read<Row>({ sql, exec }: Connection, text: string, parameters: Parameter[]): Row[] {
  if (knownReads.has(text)) return sql(text, ...parameters);
  if (!queryVerbs.test(verbOf(text))) throw new Error(`a query can only SELECT, also from pragma_NAME(): ${text}`);
  // This setting is slow to change. One run with it is enough, except for `optimize`, which writes only sometimes.
  exec('PRAGMA query_only = ON');
  try {
    const rows = sql<Row>(text, ...parameters);
    if (!/optimize/i.test(text)) knownReads.add(text);
    return rows;
  } finally {
    exec('PRAGMA query_only = OFF');
  }
}

/** Runs a command's handler, with `step` for its statements. Throws only an error of this member's disk or memory. */
export function attempt(db: Connection, step: Sql, handler: (sql: Sql) => unknown): Attempt {
  const result: Attempt = { outcome: { value: null }, changesSchema: false, isUnprepared: false };
  /** A command cannot go on after this error, even if it catches it. */
  let fatal: unknown;
  let isRunning = true;
  const sql: Sql = (text, ...parameters) => {
    if (fatal !== undefined || !isRunning) throw fatal ?? new Error('a command has used its sql after it returned');
    const changesSchema = checkCommand(text);
    result.changesSchema ||= changesSchema;
    try {
      return changesSchema ? withoutTriggers(db, () => step(text, ...parameters)) : step(text, ...parameters);
    } catch (error) {
      result.isUnprepared = !db.isPrepared(text);
      if (isLocal(error) || !db.inTransaction()) fatal = error;
      throw error;
    }
  };
  try {
    const value = handler(sql) ?? null;
    if (value instanceof Promise) value.catch(() => {});
    if (value instanceof Promise || fatal !== undefined) throw fatal ?? new Error('a command must be synchronous');
    if (result.changesSchema && db.sql(temporaryTables).length > 0) throw new Error('drop all temporary tables');
    result.outcome = { value };
  } catch (error) {
    if (isLocal(fatal ?? error)) throw fatal ?? error;
    result.outcome = rejectionOf(fatal ?? error);
  } finally {
    isRunning = false;
    if (result.changesSchema) db.forgetStatements();
  }
  return result;
}

export function rejectionOf(error: unknown): Outcome {
  return { rejected: RaftError.from(error).message, reason: Object(error).reason };
}

export function unwrap(outcome: Outcome): { value: unknown } {
  if ('rejected' in outcome) throw new CommandRejected(outcome.rejected, outcome.reason);
  return outcome;
}

/** Throws for a statement that no command may run, and returns whether it changes the schema. */
function checkCommand(text: string): boolean {
  const verb = verbOf(text);
  const isAllowed = commandVerbs.test(verb) || schemaVerbs.test(verb) || otherCommands.test(text);
  if (isAllowed && !/\b_raft(_results)?\b/i.test(text)) return schemaVerbs.test(verb);
  throw new Error(`a command must leave the transaction, the connection and the tables of Raft alone: ${text}`);
}
