import { RaftError } from '@raft/core';
import type { StoreErrors, Trouble } from '@raft/core/storage';

/** What PostgreSQL's SQLSTATE codes mean here (its manual, appendix A). */
const troubles: Readonly<Record<string, Trouble>> = {
  '53100': 'full',
  '55P03': 'in-use', // lock_not_available
  '25006': 'not-writable', // read_only_sql_transaction: a standby
  '42501': 'not-writable', // insufficient_privilege
  XX001: 'damaged',
  XX002: 'damaged',
};

/** What the server says to an operation; `undefined` when the error is not from the server. */
function sqlState(error: unknown): string | undefined {
  return error instanceof Error && 'severity' in error && 'code' in error ? String(error.code) : undefined;
}

export const diagnose = (error: unknown): Trouble | undefined => troubles[sqlState(error) ?? ''];

/**
 * Whether there is no connection, rather than an operation that was refused: no answer from a server at all, or one that is
 * starting or stopping (class 08, and 57P01 to 57P03), or has no room for another session (53300).
 */
export function isConnectionProblem(error: unknown): boolean {
  if (error instanceof RaftError || error instanceof BatchRolledBack) return false;
  const state = sqlState(error);
  return state === undefined || /^(08...|57P0[123]|53300)$/.test(state);
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The conditions of `Statements.count` did not hold: not_null_violation. */
export const isFailedCount = (error: unknown): boolean => sqlState(error) === '23502';

/** The session could not be opened, or what it knows of the schema is in doubt. A new session will tell. */
export class SessionInDoubt extends Error {
  constructor(cause: unknown) {
    super(reasonOf(cause), { cause });
  }
}

/** The server rejected a statement of a batch, and has confirmed the rollback. */
export class BatchRolledBack extends Error {
  constructor(cause: unknown) {
    super(reasonOf(cause), { cause });
  }
}

/** No connection could be had for as long as the options allow. */
export class ServerAway extends Error {
  constructor(cause: unknown) {
    super(`the server was away for too long (${reasonOf(cause)})`, { cause });
  }
}

export const unreachable = (error: unknown, errors: StoreErrors): RaftError =>
  errors.unavailable(`the server cannot be reached (${reasonOf(error)}). Look at it and at the network`, error);

/** A batch was sent, and the server has confirmed neither its commit nor its rollback. */
export function outcomeUnknown(cause: unknown, errors: StoreErrors): RaftError {
  const message = `it is unknown whether the batch was committed: ${reasonOf(cause)}. Check the server, then open the store again`;
  return errors.make('RAFT_STORAGE_FAILED', message, { cause });
}

/** Why the first connection failed. */
export function connectFailed(error: unknown, errors: StoreErrors): unknown {
  if (isConnectionProblem(error)) return unreachable(error, errors);
  if (sqlState(error) === '42501') {
    const message = `${reasonOf(error)}. Create the schema with AUTHORIZATION for this role, or grant the role CREATE on the database`;
    return errors.unavailable(message, error);
  }
  // Wrong credentials, and a database that does not exist.
  if (!/^(28...|3D000)$/.test(sqlState(error) ?? '')) return error;
  return errors.make('RAFT_INVALID_CONFIG', `${reasonOf(error)}. Check the DSN`, { cause: error });
}

/** Why the server did not take a batch. It has taken back what was begun. */
export function batchRefused(error: unknown, errors: StoreErrors): unknown {
  const trouble = diagnose(error);
  if (trouble === 'damaged' || error instanceof RaftError) return error;
  if (trouble === 'full') return errors.full(error);
  return errors.unavailable(`the server refuses the batch, nothing was written (${reasonOf(error)})`, error);
}
