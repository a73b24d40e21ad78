import { type Clock, RaftError } from '@raft/base';
import { Backoff } from '@raft/base/helpers';

/** A longer `retryAfterMs` would keep a recipe idle long after an overload has ended. */
const maxRetryAfterMs = 5_000;
/** A `retryAfterMs` up to this is a sign of a brief burst, which longer delays would only draw out. */
const briefMs = 500;

/** @internal Whether a request was rejected because of an overload, and has had no effect. */
export function isOverload(error: unknown): error is RaftError {
  return error instanceof RaftError && error.code === 'RAFT_OVERLOADED' && !error.indeterminate;
}

/** @internal The delays between retries: short in an outage, and longer in a lasting overload, to which each retry adds. */
export class RetryDelays {
  readonly #outage: Backoff;
  readonly #overload: Backoff;

  constructor(clock: Pick<Clock, 'now'>, inOutage = { firstMs: 100, maxMs: 500 }) {
    this.#outage = new Backoff(clock, inOutage);
    this.#overload = new Backoff(clock, { firstMs: inOutage.firstMs, maxMs: 2_000 });
  }

  nextMs(error: unknown): number {
    const retryAfterMs = isOverload(error) ? Number(error.details.retryAfterMs) || 0 : 0;
    if (retryAfterMs <= briefMs) return this.#outage.nextMs();
    // The sum keeps the jitter, so that callers who were rejected together do not return together.
    return Math.min(maxRetryAfterMs, retryAfterMs) + this.#overload.nextMs();
  }
}
