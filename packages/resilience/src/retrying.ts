import { isRetryable, RaftError } from '@raft/base';
import { pause } from '@raft/base/helpers';
import { ConstantBackoff, handleWhen, retry } from 'cockatiel';
import { Backoff, type BackoffOptions } from './backoff.js';
import { retryRules } from './options.js';
import { unawaited } from './unawaited.js';
import { within } from './within.js';

/** One attempt of a retried call. */
export interface Attempt {
  /** 1 for the first. */
  readonly number: number;
  /** Aborts at the deadline, or when the caller's signal does. */
  readonly signal: AbortSignal;
}

export interface RetryOptions extends BackoffOptions {
  /** Attempts after the first one. 0: none. Default 3. `Infinity` is allowed: until the deadline. */
  readonly maxRetries?: number;
  /** When it aborts, the call rejects with its reason. */
  readonly signal?: AbortSignal;
  /** The timeout for all attempts together, in milliseconds. Default: none. */
  readonly timeoutMs?: number;
  /** The name of the called service, for the timeout message. */
  readonly target?: string;
  /** Called before each retry, with the error that caused it. */
  onRetry?(error: RaftError, delayMs: number): void;
}

/**
 * Calls `work` until it succeeds, as long as its errors are `isRetryable`. Any other error is thrown at once, so
 * convert a client library's errors to `RaftError` inside `work`.
 *
 * The delay between attempts has full jitter, and is at least the error's `details.retryAfterMs`. If it would pass the
 * deadline or exceed `maxRetryDelayMs`, the last error is thrown at once.
 */
export async function retrying<T>(work: (attempt: Attempt) => T | Promise<T>, options: RetryOptions = {}): Promise<T> {
  const { maxRetries = 3, timeoutMs = Number.POSITIVE_INFINITY, maxRetryDelayMs = 5_000 } = options;
  retryRules.checkAll({ maxRetries: Math.min(maxRetries, Number.MAX_SAFE_INTEGER) });
  const backoff = new Backoff(options);
  const deadline = performance.now() + timeoutMs;
  let delayMs = 0;
  const shouldRetry = (error: unknown): boolean => {
    if (!isRetryable(error)) return false;
    const askedMs = retryAfterMs(error);
    delayMs = Math.max(backoff.next(), askedMs);
    return askedMs <= maxRetryDelayMs && performance.now() + delayMs < deadline;
  };
  // Cockatiel's delay cannot be aborted by a signal, so it is 0 and each retry starts with an abortable pause.
  const policy = retry(handleWhen(shouldRetry), { maxAttempts: maxRetries, backoff: new ConstantBackoff(0) });
  policy.onRetry((reason) => {
    if ('error' in reason && typeof options.onRetry === 'function') {
      unawaited('onRetry', options.onRetry(RaftError.from(reason.error), delayMs));
    }
  });
  const attempt = async (number: number, inner: AbortSignal): Promise<T> => {
    if (number > 1) {
      await pause(delayMs, inner);
      inner.throwIfAborted();
    }
    return work({ number, signal: inner });
  };
  return within((inner) => policy.execute((context) => attempt(context.attempt + 1, inner), inner), options);
}

/** The delay that an overloaded target or an open circuit asks for; 0 if there is none. */
function retryAfterMs(error: unknown): number {
  const asked = error instanceof RaftError ? error.details.retryAfterMs : 0;
  return typeof asked === 'number' && asked > 0 ? asked : 0;
}
