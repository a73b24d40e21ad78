/** The errors that callers get for the map's rejections, whether a map's client or a state machine's has sent the command. */
import { RaftError } from '../contracts/errors.js';
import { withCurrentPaths } from './manual-paths.js';

/**
 * Converts a generic `RAFT_COMMAND_REJECTED` from the map to a specific error, such as `RAFT_QUOTA_EXCEEDED`. Any other
 * error is returned unchanged.
 */
export function errorOfMap(error: unknown): unknown {
  if (!(error instanceof RaftError) || error.code !== 'RAFT_COMMAND_REJECTED') return error;
  const { code, problem, ...details } = fieldsOf(error.details.reason);
  if (code === 'LEASE_EXPIRED') return leaseExpired(String(details.lease), error);
  const message = withCurrentPaths(String(problem));
  if (code === 'FORBIDDEN') return new RaftError('RAFT_FORBIDDEN', message, { cause: error });
  if (code === 'LIMIT_EXCEEDED') return new RaftError('RAFT_LIMIT_EXCEEDED', message, { cause: error, details });
  if (code === 'QUOTA_EXCEEDED') return new RaftError('RAFT_QUOTA_EXCEEDED', message, { cause: error, details });
  return error;
}

export function leaseExpired(lease: string, cause?: unknown): RaftError {
  const message = `lease ${lease} has expired or was revoked; nothing was changed. Grant a new one`;
  return new RaftError('RAFT_LEASE_EXPIRED', message, { cause, details: { lease } });
}

function fieldsOf(reason: unknown): Readonly<Record<string, unknown>> {
  return typeof reason === 'object' && reason !== null ? { ...reason } : {};
}
