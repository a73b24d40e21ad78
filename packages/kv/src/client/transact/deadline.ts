import type { CallOptions, Clock, RaftError } from '@raft/base';
import { withDeadline } from '@raft/base/internal';
import type { Committer } from './types.js';

interface Limits {
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  /** A second deadline, if the transaction belongs to a queue's job: the end of that job's `runTimeoutMs`. */
  readonly outer: Committer<unknown>['deadline'];
  timeoutError(): RaftError;
}

/** Ends a call of `transact` at its timeout, its signal, or the deadline of its job. */
export class Deadline {
  readonly #at: number;

  constructor(
    readonly clock: Clock,
    readonly limits: Limits,
  ) {
    this.#at = clock.now() + limits.timeoutMs;
  }

  get leftMs(): number {
    return Math.min(this.#at, this.limits.outer?.at ?? this.#at) - this.clock.now();
  }

  get isOver(): boolean {
    return this.limits.signal?.aborted === true || this.leftMs <= 0;
  }

  /**
   * Returns the signal and timeout for one request: the transaction's remaining time, but at least `leastMs`. A job's
   * deadline is ignored here, because abandoning a commit would leave its outcome unknown.
   */
  options(leastMs: number): CallOptions {
    const { signal } = this.limits;
    return { timeoutMs: Math.max(leastMs, this.#at - this.clock.now()), ...(signal && { signal }) };
  }

  check(): void {
    if (this.isOver) throw this.#reason();
  }

  /**
   * Rejects at the deadline or the signal, without waiting for `work`. It must not wrap a commit, because its error
   * says that nothing was written.
   */
  race<T>(work: () => Promise<T>): Promise<T> {
    this.check();
    const limits = { signal: this.limits.signal, timeoutMs: this.leftMs, clock: this.clock };
    return withDeadline(work, limits, () => this.#reason());
  }

  #reason(): unknown {
    const { signal, outer, timeoutError } = this.limits;
    if (signal?.aborted === true) return signal.reason;
    return outer !== undefined && outer.at <= this.#at ? outer.error() : timeoutError();
  }
}
