import { RaftError } from '@raft/core';

/** The error for a protocol violation. The connection is closed; the node keeps running, regardless of `cause`. */
export function malformed(what: string, cause?: unknown): RaftError {
  const reason = cause instanceof Error ? cause.message : undefined;
  return new RaftError('RAFT_CONNECTION_FAILED', `${what} is malformed${reason === undefined ? '' : `: ${reason}`}`, {
    cause,
    details: { malformed: true },
  });
}
