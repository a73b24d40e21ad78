import { RaftError, type RaftErrorCode } from '@raft/core';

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

/** Node fires a longer timer at once, so a timeout above these 24 days counts as none. */
const longestTimerMs = 2 ** 31 - 1;

/**
 * Runs `work`, and rejects at the deadline or when the caller's signal aborts, even if `work` never settles. The signal
 * passed to `work` aborts at the same time.
 */
export async function within<T>(
  work: (signal: AbortSignal) => T | Promise<T>,
  options: WithinOptions = {},
): Promise<T> {
  const { signal, timeoutMs = Number.POSITIVE_INFINITY } = options;
  signal?.throwIfAborted();
  const inner = new AbortController();
  const { signal: ended } = inner;
  const abandoned = new Promise<never>((_, reject) => {
    ended.addEventListener('abort', () => reject(ended.reason), { once: true });
  });
  const onAbort = () => inner.abort(signal?.reason);
  signal?.addEventListener('abort', onAbort, { once: true });
  const timer =
    timeoutMs <= longestTimerMs ? setTimeout(() => inner.abort(timeoutError(options)), timeoutMs) : undefined;
  try {
    return await Promise.race([work(ended), abandoned]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
  }
}

function timeoutError({ target, timeoutMs, timeoutCode }: WithinOptions): RaftError {
  const message = `no answer${target === undefined ? '' : ` from ${target}`} within ${timeoutMs} ms`;
  if (timeoutCode !== undefined) return new RaftError(timeoutCode, message);
  return new RaftError('RAFT_TIMEOUT', `${message}; the operation may still have taken effect`, {
    indeterminate: true,
  });
}
