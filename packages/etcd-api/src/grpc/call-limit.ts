import type { CallOptions } from '@raft/core';
import { GrpcError, Status } from './status.js';

const unitsMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

// All calls share these, because an overloaded server ends thousands a second, and a stack trace is costly.
const cancelled = new GrpcError(Status.canceled, 'context canceled');
export const deadlineExceeded: GrpcError = new GrpcError(Status.deadlineExceeded, 'context deadline exceeded');

/** Parses the header `grpc-timeout`. Infinity if it is absent or malformed. */
export function timeoutMsOf(header: string | string[] | undefined): number {
  if (typeof header !== 'string' || !/^\d+[HMSmun]$/.test(header)) return Number.POSITIVE_INFINITY;
  return Number.parseInt(header, 10) * unitsMs[header.at(-1)!]!;
}

/** The part of `AbortSignal` that a node uses. A real one is too costly to create for every call. */
class Cancellation {
  aborted = false;
  readonly reason = cancelled;
  #listeners: (() => void)[] = [];

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.push(listener);
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners = this.#listeners.filter((other) => other !== listener);
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  abort(): void {
    this.aborted = true;
    for (const listener of this.#listeners) listener.call(this);
  }
}

/** The deadline and the cancellation of a unary call, with which the node drops requests that nobody waits for. */
export class CallLimit {
  readonly #cancellation = new Cancellation();
  readonly #deadline: number;
  #controller: AbortController | undefined;

  constructor(timeoutMs: number) {
    this.#deadline = performance.now() + timeoutMs;
  }

  get hasExpired(): boolean {
    return performance.now() >= this.#deadline;
  }

  cancel(): void {
    this.#cancellation.abort();
    this.#controller?.abort(cancelled);
  }

  /**
   * The options for a request to the node. Throws if the call has ended. With more than `maxMs` left, the node's own
   * timeout applies, so that a client with a distant deadline still learns of an outage.
   */
  options(maxMs: number, needsRealSignal = false): CallOptions {
    this.#cancellation.throwIfAborted();
    if (needsRealSignal) this.#controller ??= new AbortController();
    const signal = this.#controller?.signal ?? (this.#cancellation as unknown as AbortSignal);
    // Requests with the same whole timeout share a timer.
    const timeoutMs = Math.ceil(this.#deadline - performance.now());
    if (timeoutMs <= 0) throw deadlineExceeded;
    return timeoutMs > maxMs ? { signal } : { signal, timeoutMs };
  }
}
