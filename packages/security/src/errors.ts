import { RaftError } from '@raft/core';

/** The error for unusable options, files or keys. `what` names them. */
export function configError(what: string, problems: readonly string[], cause?: unknown): RaftError {
  return new RaftError('RAFT_INVALID_CONFIG', `${what}: ${problems.join('; ')}`, { cause, details: { problems } });
}

export const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
