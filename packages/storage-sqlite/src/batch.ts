import type { BatchOp } from '@raft/core';
import { type MaybePromise, planSql, type SqlStep } from '@raft/core/storage';
import { type Statements, sql } from './statements.js';
import { perform, type Steps } from './steps.js';

function run(statements: Statements, { type, rows, params }: SqlStep): MaybePromise<void> {
  return statements.run(type === 'upsert' ? statements.upsertOf(rows) : sql[type], params);
}

/** Rolls back an unfinished transaction. Throws if one may still be open. */
function* rollBack(statements: Statements): Steps {
  try {
    yield statements.run(sql.rollback);
  } catch {
    // SQLite may have rolled back by itself (on a full disk). BEGIN succeeds only if it has.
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
 * Applies the steps atomically and in order. A single statement is its own transaction, so a log append usually takes
 * one call into SQLite.
 */
export function applyBatch(statements: Statements, ops: readonly BatchOp[]): MaybePromise<void> {
  const planned = planSql(ops);
  return planned.length === 1 ? run(statements, planned[0]!) : perform(transaction(statements, planned));
}

/**
 * Atomically empties the change buffer and applies the steps. The buffer is emptied first, so that the steps can reuse
 * its pages.
 */
export function applyMerge(statements: Statements, ops: readonly BatchOp[]): MaybePromise<void> {
  return perform(transaction(statements, planSql(ops), sql.clearBuffer));
}
