import { RaftError } from '@raft/core';
import { StoreErrors, type Trouble } from '@raft/core/storage';

/** What PostgreSQL's SQLSTATE codes mean here (its manual, appendix A). */
const troubles: Readonly<Record<string, Trouble>> = {
  '53100': 'full',
  '55P03': 'in-use', // lock_not_available
  '25006': 'not-writable', // read_only_sql_transaction: a standby
  '42501': 'not-writable', // insufficient_privilege
  XX001: 'damaged',
  XX002: 'damaged',
};

const nextSteps: Readonly<Record<string, string>> = {
  '25006': 'Connect to the primary, with default_transaction_read_only off',
  '42501': "Grant the role access to the schema's tables",
  '53300': "Close other connections, or raise the server's or the role's limit",
  '55000': 'If the table state is published, have its owner add PRIMARY KEY (batches) to it',
};

/** The error's SQLSTATE; `undefined` if the error is not from the server. */
function sqlState(error: unknown): string | undefined {
  if (error instanceof ReadOnlySession) return '25006';
  return error instanceof Error && 'severity' in error && 'code' in error ? String(error.code) : undefined;
}

export const diagnose = (error: unknown): Trouble | undefined => troubles[sqlState(error) ?? ''];

/**
 * Whether the connection failed, as opposed to the operation: no response at all, a server that is starting or stopping
 * (class 08, 57P01 to 57P03), a session that was idle for too long (57P05, 25P03), or too many connections (53300).
 */
export function isConnectionProblem(error: unknown): boolean {
  if (error instanceof RaftError || error instanceof BatchRolledBack) return false;
  const state = sqlState(error);
  return state === undefined || /^(08...|57P0[1235]|25P03|53300)$/.test(state);
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The conditions of `Statements.count` did not hold: division_by_zero. */
export const isFailedCount = (error: unknown): boolean => sqlState(error) === '22012';

/** A new session cannot write. It is reported like the error that its first write would get. */
export class ReadOnlySession extends Error {
  constructor() {
    super('the server makes every transaction a read-only transaction');
  }
}

/** The server has committed, but its wait for a synchronous standby was cancelled, so a failover may undo the commit. */
export class StandbyUnconfirmed extends Error {
  constructor() {
    super('the wait for the synchronous standby was cancelled');
  }
}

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

/** No connection that can write could be made within `timeoutMs`. */
export class ServerUnavailable extends Error {
  constructor(cause: unknown) {
    const state = isReadOnly(cause) ? 'read-only' : 'unavailable';
    super(`the server was ${state} for too long (${reasonOf(cause)})`, { cause });
  }
}

/** The error of the server or the socket, without this package's wrappers. */
function originOf(error: unknown): unknown {
  const isWrapper =
    error instanceof ServerUnavailable || error instanceof SessionInDoubt || error instanceof BatchRolledBack;
  return isWrapper ? originOf(error.cause) : error;
}

/** Whether the server accepts no writes: a standby, or a primary that is about to become one. */
export const isReadOnly = (error: unknown): boolean => sqlState(originOf(error)) === '25006';

/** What to do about an error of the server, of the socket, or else of the TLS or password handshake. */
function nextStep(wrapped: unknown): string {
  const error = originOf(wrapped);
  if (error instanceof StandbyUnconfirmed) return "Check the server's standbys";
  const state = sqlState(error);
  if (state !== undefined) return nextSteps[state] ?? "Check the server's log";
  const { code = '' }: { code?: string } = Object(error);
  const isSocket = /^E(AI_)?[A-Z]+$/.test(code) || /timeout|terminated|not queryable/.test(reasonOf(error));
  return isSocket
    ? 'Check the server and the network'
    : "Check the DSN's host, password and TLS settings: sslrootcert must name the CA of the server's certificate. For a server without TLS, on a network that you trust, add sslmode=disable (CHANGELOG.md, 0.15.0, step 12)";
}

/** Replaces the advice for embedded stores, which is about the local disk. */
export class PostgresErrors extends StoreErrors {
  override openFailed(error: unknown): RaftError {
    const trouble = diagnose(error);
    if (trouble === 'in-use' || trouble === 'full') return super.openFailed(error);
    if (trouble !== 'not-writable') return this.failed(error);
    const message = `cannot be opened for writing: ${reasonOf(error)}. ${nextStep(error)}`;
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { cause: error, details: { readOnly: isReadOnly(error) } });
  }

  override failed(error: unknown): RaftError {
    if (error instanceof RaftError || diagnose(error) === 'damaged') return super.failed(error);
    return this.make('RAFT_STORAGE_FAILED', `${reasonOf(error)}. ${nextStep(error)}`, { cause: error });
  }
}

/** The error for an operation that had no effect, because there was no usable session. */
export function unreachable(error: unknown, errors: StoreErrors): RaftError {
  const problem = isReadOnly(error)
    ? `nothing was written: ${reasonOf(error)}`
    : `the server cannot be reached (${reasonOf(error)})`;
  return errors.unavailable(`${problem}. ${nextStep(error)}`, error);
}

/** A batch was sent, and the server has confirmed neither its commit nor its rollback. */
export function outcomeUnknown(cause: unknown, errors: StoreErrors): RaftError {
  const message = `it is unknown whether the batch was committed: ${reasonOf(cause)}. ${nextStep(cause)}, then open the store again`;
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
  return errors.unavailable(
    `the server rejected the batch, and nothing was written (${reasonOf(error)}). ${nextStep(error)}`,
    error,
  );
}
