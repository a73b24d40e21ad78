import { isIndeterminate, isRetryable, RaftError } from '@raft/base';
import { fieldOf } from '../error-text.js';

const maxCauses = 4;
/** In later deliveries, conflicts use attempts. Otherwise a transaction that conflicts with itself would never end. */
const maxDeliveriesWithFreeConflicts = 100;

interface FailedRun {
  /** The number of the delivery, from 1. */
  readonly attempt: number;
  /** The run has saved new progress. */
  readonly hasAdvanced: boolean;
}

/** Throw it in a handler to make the job a dead letter at once, whatever attempts it has left. */
export class UnrecoverableError extends Error {
  override readonly name: string = 'UnrecoverableError';
}

/** Also compares the name, to recognize the class from another installed copy of this package. */
export function isUnrecoverable(error: unknown): boolean {
  const name = fieldOf(error, 'name');
  return name === 'UnrecoverableError' || (name !== undefined && error instanceof UnrecoverableError);
}

/** Whether a handler has failed because the cluster is unavailable or full, or a key is contended: not its job's fault. */
export function isClusterTrouble(error: unknown, run: FailedRun, depth = 0): boolean {
  if (fieldOf(error, 'name') === undefined || depth > maxCauses || isUnrecoverable(error)) return false;
  // A timeout with `waitedMs` comes from a lock, a transaction or another job, and also happens in a healthy cluster.
  if (!(error instanceof RaftError) || error.details.waitedMs !== undefined) {
    return isClusterTrouble(fieldOf(error, 'cause'), run, depth + 1);
  }
  // A full map is not the job's fault, unless the job's own `pushMany` added jobs before it failed. Without saved
  // progress, each retry would push those jobs again, so such a failure must use up an attempt.
  if (error.code === 'RAFT_QUOTA_EXCEEDED') return run.hasAdvanced || !error.details.added;
  if (error.details.conflicts && run.attempt > maxDeliveriesWithFreeConflicts) return false;
  return error.code === 'RAFT_TIMEOUT' || isRetryable(error) || isIndeterminate(error);
}

/** Whether a transaction has timed out by conflicts, or while it waited for others. */
export function isContention(error: unknown, depth = 0): boolean {
  if (fieldOf(error, 'name') === undefined || depth > maxCauses) return false;
  if (!(error instanceof RaftError)) return isContention(fieldOf(error, 'cause'), depth + 1);
  return error.details.conflicts !== undefined && error.details.waitedMs === undefined;
}

/** `text` completes the message "job ID of the queue NAME …". */
export function jobFailed(queue: string, id: string, reason: string, text: string, error?: string): RaftError {
  const details = { id, reason, ...(error !== undefined && { error }) };
  return new RaftError('RAFT_JOB_FAILED', `job ${id} of the queue '${queue}' ${text}`, { details });
}

export function resultDropped(queue: string, id: string, why: string): RaftError {
  return jobFailed(queue, id, 'dropped', `has succeeded, but its result was not kept: ${why}`);
}
