import type { RaftErrorCode, RaftErrorOptions } from '@raft/core';

/**
 * Replaces core's class in the worker's script, which then does not depend on the table of error codes. `fromSent` makes
 * the real error of it.
 */
export class RaftError extends Error {
  constructor(code: RaftErrorCode, message: string, options: RaftErrorOptions = {}) {
    super(message);
    Object.assign(this, options, { name: 'RaftError', code });
  }
}
