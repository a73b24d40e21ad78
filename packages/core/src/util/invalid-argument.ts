import { RaftError, type RaftErrorCode } from '../contracts/errors.js';

interface Particulars {
  /** Only for released calls that throw another code. New calls use the default, `RAFT_VALIDATION`. */
  readonly code?: RaftErrorCode;
  readonly cause?: unknown;
  readonly details?: Readonly<Record<string, unknown>>;
}

/**
 * The error for a wrong argument. The same codes are fatal at a node's start, but here nothing has to stop.
 * @internal
 */
export function invalidArgument(message: string, { code = 'RAFT_VALIDATION', ...rest }: Particulars = {}): RaftError {
  return new RaftError(code, message, { ...rest, fatal: false });
}
