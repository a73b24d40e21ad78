import { RaftError, type RaftErrorCode } from '@raft/base';
import { cancellable } from '@raft/base/helpers';

export interface WithinOptions {
  /** When it aborts, the call rejects with its reason. */
  readonly signal?: AbortSignal;
  /** The timeout in milliseconds. Default: none. */
  readonly timeoutMs?: number;
  /** The name of the called service, for the timeout message. */
  readonly target?: string;
  /**
   * The error code of a timeout. Default: an indeterminate `RAFT_TIMEOUT`. For a request that is safe to repeat, use a
   * retryable code such as `RAFT_DISCOVERY_UNAVAILABLE`.
   */
  readonly timeoutCode?: RaftErrorCode;
}

/**
 * Runs `work`, and rejects at the deadline or when the caller's signal aborts, even if `work` never settles. The signal
 * passed to `work` aborts at the same time.
 */
export async function within<T>(
  work: (signal: AbortSignal) => T | Promise<T>,
  options: WithinOptions = {},
): Promise<T> {
  return cancellable(work, options, () => timeoutError(options));
}

function timeoutError({ target, timeoutMs, timeoutCode }: WithinOptions): RaftError {
  const message = `no answer${target === undefined ? '' : ` from ${target}`} within ${timeoutMs} ms`;
  if (timeoutCode !== undefined) return new RaftError(timeoutCode, message);
  return new RaftError('RAFT_TIMEOUT', `${message}; the operation may still have taken effect`, {
    indeterminate: true,
  });
}
