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

/** The error's SQLSTATE; `undefined` if the error is not from the server. */
function sqlState(error: unknown): string | undefined {
  return error instanceof Error && 'severity' in error && 'code' in error ? String(error.code) : undefined;
}

export const diagnose = (error: unknown): Trouble | undefined => troubles[sqlState(error) ?? ''];

/**
 * Whether the connection failed, as opposed to the operation: no response at all, a server that is starting or stopping
 * (class 08, 57P01 to 57P03), or too many connections (53300).
 */
export function isConnectionProblem(error: unknown): boolean {
  if (error instanceof RaftError || error instanceof BatchRolledBack) return false;
  const state = sqlState(error);
  return state === undefined || /^(08...|57P0[123]|53300)$/.test(state);
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The conditions of `Statements.count` did not hold: not_null_violation. */
export const isFailedCount = (error: unknown): boolean => sqlState(error) === '23502';

/** The session could not be opened, or its view of the schema is uncertain. A new session resolves this. */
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

/** No connection could be made within `timeoutMs`. */
export class ServerUnavailable extends Error {
  constructor(cause: unknown) {
    super(`the server was unavailable for too long (${reasonOf(cause)})`, { cause });
  }
}

export const unreachable = (error: unknown, errors: StoreErrors): RaftError =>
  errors.unavailable(`the server cannot be reached (${reasonOf(error)}). Check the server and the network`, error);

/** A batch was sent, and the server has confirmed neither its commit nor its rollback. */
export function outcomeUnknown(cause: unknown, errors: StoreErrors): RaftError {
  const message = `it is unknown whether the batch was committed: ${reasonOf(cause)}. Check the server, then open the store again`;
  return errors.make('RAFT_STORAGE_FAILED', message, { cause });
}

/** The error for a failed first connection. */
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

/** The error for a batch that the server rejected and rolled back. */
export function batchRefused(error: unknown, errors: StoreErrors): unknown {
  const trouble = diagnose(error);
  if (trouble === 'damaged' || error instanceof RaftError) return error;
  if (trouble === 'full') return errors.full(error);
  return errors.unavailable(`the server rejected the batch, and nothing was written (${reasonOf(error)})`, error);
}
