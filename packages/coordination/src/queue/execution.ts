import { RaftError, type Timer } from '@raft/core';
import type { KvClaimedJob } from '@raft/kv';
import type { Claim, Ending } from './consumer.js';
import { Delivery, type Source } from './delivery.js';
import { isClusterTrouble } from './errors.js';
import { rules } from './rules.js';
import { traced } from './tracing.js';
import type { RunningJob } from './types.js';

/** The retry delay for a job that failed because the cluster was unavailable or full. It doubles with each delivery. */
const troublePauseMs = { first: 250, most: 30_000 };

/** Why a handler's signal aborts. Only `timeout` is the job's own failure. */
type AbortCause = 'shutdown' | 'lost' | 'removed' | 'timeout';

export interface ExecutionOwner<T> {
  readonly handler: (job: RunningJob<T>) => unknown;
  /** For how many jobs the worker is to wait if the handler ends its own delivery. */
  wants(): number;
  report(error: unknown, job: RunningJob<T>): void;
  /** Called when the delivery's outcome is recorded in the cluster, or the worker has given up sending it. */
  ended(execution: JobExecution<T>): void;
}

/** One call of a worker's handler, until the cluster knows how it ended. */
export class JobExecution<T> {
  readonly delivery: Delivery<T>;
  readonly job: RunningJob<T>;
  /** The cluster has answered a step that ends the delivery. */
  isOver = false;
  readonly #source: Source;
  readonly #owner: ExecutionOwner<T>;
  readonly #timeoutMs: number | undefined;
  /** Created on first use of `job.signal`, because it is costly and most handlers never need it. */
  #controller: AbortController | undefined;
  #abort: { readonly reason: RaftError; readonly cause: AbortCause } | undefined;
  /** The calls of `ack`, `nack` and `snooze` that the handler has made. */
  readonly #calls: Promise<unknown>[] = [];
  readonly #timers: Timer[] = [];
  /** Set while the execution has a slot of its worker. */
  #onFinish: ((step: Ending | undefined) => void) | undefined;
  #hasStarted = false;

  constructor(source: Source, claimed: KvClaimedJob, { token, lease }: Claim, owner: ExecutionOwner<T>) {
    this.#source = source;
    this.#owner = owner;
    this.#timeoutMs = claimed.runTimeoutMs;
    this.delivery = new Delivery(source, claimed, token, {
      wants: owner.wants,
      ended: () => this.end(),
      report: (error) => owner.report(error, this.job),
    });
    const { job } = this.delivery;
    const noted = (call: Promise<boolean>): Promise<boolean> => {
      this.#calls.push(call);
      return call;
    };
    const signal = (): AbortSignal => this.#signal();
    this.job = {
      ...job,
      ack: (...args) => noted(job.ack(...args)),
      nack: (...args) => noted(job.nack(...args)),
      snooze: (...args) => noted(job.snooze(...args)),
      // Only checks the claim. A real `extend` would move it off the lease that the worker renews.
      extend: async (options, surplus?: unknown) => {
        const call = rules.extend.check(options, surplus);
        if (this.isOver || this.#abort?.cause === 'removed') return false;
        const { kv, prefix } = source.api;
        const isCurrent = [
          { key: `${prefix}attempts/${claimed.id}`, version: token },
          { key: `${prefix}claims/${claimed.id}`, exists: true },
        ];
        const { ok, results } = await kv.txn({ if: isCurrent, then: [{ type: 'timeToLive', lease }] }, call);
        return ok && results[0] !== null;
      },
      get signal() {
        return signal();
      },
    };
  }

  end(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#owner.ended(this);
  }

  /**
   * Aborts the handler's signal. After a timeout or removal, a handler that ignores the signal loses its slot after a
   * grace period.
   */
  abort(reason: RaftError, cause: AbortCause): void {
    this.#abort ??= { reason, cause };
    this.#controller?.abort(reason);
    const graceMs = Math.min(this.#source.settings.ackWithinMs, this.#timeoutMs ?? Number.POSITIVE_INFINITY);
    if (!this.#hasStarted) this.#fail(reason);
    else if (cause === 'timeout' || cause === 'removed') this.#after(graceMs, () => this.#fail(reason));
  }

  cancelTimers(): void {
    for (const timer of this.#timers.splice(0)) timer.cancel();
  }

  /**
   * Calls the handler once `earlier`, a handler of the same job, has ended. `onFinish` gets the step that ends the
   * delivery, unless the handler has ended it. It resolves when no handler of the job runs, and never rejects.
   */
  async run(earlier: Promise<void> | undefined, onFinish: (step: Ending | undefined) => void): Promise<void> {
    this.#onFinish = onFinish;
    if (earlier !== undefined && this.#abort === undefined) await this.#waitFor(earlier);
    if (this.#abort !== undefined) this.#fail(this.#abort.reason);
    if (this.#onFinish === undefined) return earlier;
    this.#hasStarted = true;
    this.#startTimeout();
    try {
      const result = await traced(this.#source.api.name, this.job, this.#owner.handler);
      this.cancelTimers();
      if (this.#calls.length > 0 || this.delivery.progress !== undefined) await this.#settleCalls();
      if (this.isOver) this.#finish(undefined);
      else if (this.#abort?.cause === 'timeout') this.#fail(this.#abort.reason);
      else this.#finish(this.#ackStep(result));
    } catch (error) {
      this.cancelTimers();
      await this.#settleCalls().catch(() => {});
      this.#fail(error);
    }
  }

  /**
   * If the earlier handler hangs, the job fails after its `runTimeoutMs`, or is released after `ackWithinMs` so that
   * another worker can take it.
   */
  async #waitFor(earlier: Promise<void>): Promise<void> {
    this.#startTimeout();
    const release = this.delivery.requeueStep('release', undefined, troublePauseMs.first);
    this.#after(this.#source.settings.ackWithinMs, () => this.#finish(release));
    await earlier;
    this.cancelTimers();
  }

  #startTimeout(): void {
    if (this.#timeoutMs === undefined) return;
    const message = `the job did not end within its runTimeoutMs of ${this.#timeoutMs}`;
    this.#after(this.#timeoutMs, () => this.abort(new RaftError('RAFT_TIMEOUT', message), 'timeout'));
  }

  /**
   * Waits for the handler's own calls, and rethrows their errors. Otherwise a failed `ack({ then })` that the handler
   * ignored would be followed by an automatic `ack` without its steps.
   */
  async #settleCalls(): Promise<void> {
    for (const outcome of await Promise.allSettled([...this.#calls, this.delivery.progress?.flush()])) {
      if (outcome.status === 'rejected' && !this.isOver) throw outcome.reason;
    }
  }

  #fail(thrown: unknown): void {
    if (this.#onFinish === undefined) return;
    const { delivery, job } = this;
    const cause = this.#abort?.cause;
    const error = cause === 'timeout' ? this.#abort!.reason : thrown;
    if (cause !== 'shutdown' && cause !== 'removed') this.#owner.report(error, job);
    if (cause !== undefined && cause !== 'timeout') this.#finish(delivery.requeueStep('release'));
    else if (cause === undefined && isClusterTrouble(error)) {
      const pauseMs = Math.min(troublePauseMs.most, troublePauseMs.first * 2 ** (job.attempt - 1));
      this.#finish(delivery.requeueStep('release', error, pauseMs));
    } else this.#finish(delivery.requeueStep('fail', error));
  }

  #finish(step: Ending | undefined): void {
    const onFinish = this.#onFinish;
    this.#onFinish = undefined;
    this.cancelTimers();
    onFinish?.(this.isOver ? undefined : step);
  }

  #ackStep(result: unknown): Ending {
    try {
      return this.delivery.ackStep(result);
    } catch (error) {
      return this.delivery.ackStepWithout(error);
    }
  }

  #after(delayMs: number, action: () => void): void {
    if (this.#onFinish !== undefined) this.#timers.push(this.#source.api.kv.clock.setTimer(action, delayMs));
  }

  #signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#abort !== undefined) this.#controller.abort(this.#abort.reason);
    return this.#controller.signal;
  }
}
