import { RaftError, type RaftErrorCode } from '../contracts/errors.js';
import { shown } from '../contracts/shown.js';

interface Particulars {
  /**
   * Overrides the error code, for methods that are documented with another code. New methods use the
   * default, `RAFT_VALIDATION`.
   */
  readonly code?: RaftErrorCode;
  readonly cause?: unknown;
  readonly details?: Readonly<Record<string, unknown>>;
}

/**
 * The error for an invalid argument. It is marked as not fatal, since its code is fatal by default but a bad call does
 * not stop the node.
 */
export function invalidArgument(message: string, { code = 'RAFT_VALIDATION', ...rest }: Particulars = {}): RaftError {
  return new RaftError(code, message, { ...rest, fatal: false });
}

/**
 * Converts a caller's duration at the call, as the arithmetic of a timer would later, where nobody could catch its error.
 * A numeric string passes, because such values often come from the environment.
 */
export function toNumber(name: string, value: unknown): number {
  try {
    return Number(value);
  } catch {
    throw invalidArgument(`${name} ${shown(value)} must be a number`);
  }
}
