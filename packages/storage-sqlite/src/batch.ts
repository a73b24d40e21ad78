import type { BatchOp } from '@raft/core';
import { type MaybePromise, planSql, type SqlStep } from '@raft/core/storage';
import { type Statements, sql } from './statements.js';
import { perform, type Steps } from './steps.js';

function run(statements: Statements, { type, rows, params }: SqlStep): MaybePromise<void> {
  return statements.run(type === 'upsert' ? statements.upsertOf(rows) : sql[type], params);
}

/** Takes an unfinished transaction back. Throws when it cannot be known that none is left. */
function* rollBack(statements: Statements): Steps {
  try {
    yield statements.run(sql.rollback);
  } catch {
    // SQLite has taken it back by itself (a full disk): then a new one can begin, and only then.
    yield statements.run(sql.begin);
    yield statements.run(sql.rollback);
  }
}

function* transaction(statements: Statements, planned: readonly SqlStep[], first?: string): Steps {
  yield statements.run(sql.begin);
  try {
    if (first !== undefined) yield statements.run(first);
    for (const part of planned) yield run(statements, part);
    yield statements.run(sql.commit);
  } catch (error) {
    yield* rollBack(statements);
    throw error;
  }
}

/**
 * Applies the steps in order, all or none. What one statement does is a transaction by itself: records
 * appended to the log are mostly a single call into SQLite.
 */
export function applyBatch(statements: Statements, ops: readonly BatchOp[]): MaybePromise<void> {
  const planned = planSql(ops);
  return planned.length === 1 ? run(statements, planned[0]!) : perform(transaction(statements, planned));
}

/** Puts the steps in the place of the change buffer, all or none. That is emptied first, so that they can use its pages. */
export function applyMerge(statements: Statements, ops: readonly BatchOp[]): MaybePromise<void> {
  return perform(transaction(statements, planSql(ops), sql.clearBuffer));
}
