import { isIndeterminate, isRetryable, RaftError } from '@raft/core';

const maxErrorLength = 2_000;
const maxCauses = 4;

/** Throw it in a handler to make the job a dead letter at once, whatever attempts it has left. */
export class UnrecoverableError extends Error {
  override readonly name: string = 'UnrecoverableError';
}

/** Reads a property of a thrown value, whose getters may throw too. */
function fieldOf(thrown: unknown, name: string): unknown {
  try {
    return Object(thrown)[name];
  } catch {
    return undefined;
  }
}

/** Also compares the name, to recognize the class from another installed copy of this package. */
export function isUnrecoverable(error: unknown): boolean {
  const name = fieldOf(error, 'name');
  return name === 'UnrecoverableError' || (name !== undefined && error instanceof UnrecoverableError);
}

/** Whether a handler has failed because the cluster is unavailable or full, which is not the fault of its job. */
export function isClusterTrouble(error: unknown, depth = 0): boolean {
  if (fieldOf(error, 'name') === undefined || depth > maxCauses || isUnrecoverable(error)) return false;
  // A timeout with `waitedMs` comes from waiting for a lock or another job, which also happens in a healthy cluster.
  if (!(error instanceof RaftError) || error.details.waitedMs !== undefined)
    return isClusterTrouble(fieldOf(error, 'cause'), depth + 1);
  return ['RAFT_QUOTA_EXCEEDED', 'RAFT_TIMEOUT'].includes(error.code) || isRetryable(error) || isIndeterminate(error);
}

/**
 * The name, message, code and stack of what was thrown. Other properties are left out, because they can hold
 * credentials, as the request of an HTTP client's error does. Never throws.
 */
export function errorText(error: unknown): string {
  if (error !== Object(error)) return String(error).slice(0, maxErrorLength);
  const [name, message, code, stack] = ['name', 'message', 'code', 'stack'].map((field) => {
    const value = fieldOf(error, field);
    return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  });
  const title = [name, message].filter(Boolean).join(': ') || 'an object without a name or message';
  const frames = stack!.split('\n').filter((line) => /^\s+at /.test(line));
  return [title.slice(0, maxErrorLength - 100) + (code ? ` (${code})` : ''), ...frames]
    .join('\n')
    .slice(0, maxErrorLength);
}

/** `text` completes the message "job ID of the queue NAME …". */
export function jobFailed(queue: string, id: string, reason: string, text: string, error?: string): RaftError {
  const details = { id, reason, ...(error !== undefined && { error }) };
  return new RaftError('RAFT_JOB_FAILED', `job ${id} of the queue '${queue}' ${text}`, { details });
}

export function resultDropped(queue: string, id: string, why: string): RaftError {
  return jobFailed(queue, id, 'dropped', `has succeeded, but its result was not kept: ${why}`);
}
