import type { Operation } from './operation.js';

/** One call in flight. The first outcome counts, later ones are ignored; none means indeterminate. */
export interface PendingOperation<Output> {
  /** The call returned. */
  ok(output: Output): void;
  /** The call certainly has no effect. */
  failed(): void;
  /** The call may have taken effect, or may yet. */
  indeterminate(): void;
}

/**
 * Records a history in one process, using a logical clock that ticks at every event. The order of events is exactly the
 * order of the calls to the recorder, with no ties.
 */
export class HistoryRecorder<Input, Output> {
  readonly #operations: Operation<Input, Output>[] = [];
  #ticks = 0;

  /** Call this before sending the request. After the response, report the outcome on the returned object. */
  invoke(client: string | number, input: Input): PendingOperation<Output> {
    const call = { client, input, invokedAt: this.#ticks++ };
    const position = this.#operations.push({ ...call, outcome: 'indeterminate' }) - 1;
    let settled = false;
    const settle = (complete: (returnedAt: number) => Operation<Input, Output>) => {
      if (settled) return;
      settled = true;
      this.#operations[position] = complete(this.#ticks++);
    };
    return {
      ok: (output) => settle((returnedAt) => ({ ...call, outcome: 'ok', output, returnedAt })),
      failed: () => settle((returnedAt) => ({ ...call, outcome: 'failed', returnedAt })),
      indeterminate: () => settle((returnedAt) => ({ ...call, outcome: 'indeterminate', returnedAt })),
    };
  }

  /** The operations so far, in the order of their invocation; those still in flight are indeterminate. */
  history(): Operation<Input, Output>[] {
    return [...this.#operations];
  }
}
