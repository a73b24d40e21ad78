import { RaftError } from '@raft/core';
import type { KvClaimedJob } from '@raft/kv';
import type { QueueApi } from './api.js';
import type { Claim, Consumer, Ending } from './consumer.js';
import { Delivery, type DeliverySettings, errorText, type Holder } from './delivery.js';
import { rules } from './rules.js';
import type { RunningJob } from './types.js';

/** One call of a worker's handler, until the cluster knows how it ended. */
export class JobExecution<T> {
  readonly delivery: Delivery<T>;
  readonly job: RunningJob<T>;
  /** The cluster has answered a step that ends the delivery. */
  isOver = false;
  #isInterrupted = false;
  /** Made when the handler asks for the signal, since most do not and it is costly. */
  #controller: AbortController | undefined;
  #reason: RaftError | undefined;
  /** The calls of `ack` and `nack` that the handler has made. */
  readonly #calls: Promise<unknown>[] = [];

  constructor(
    api: QueueApi,
    consumer: Consumer,
    claimed: KvClaimedJob,
    { token, lease }: Claim,
    settings: DeliverySettings,
    wants: Holder['wants'],
    private readonly onOver: (run: JobExecution<T>) => void,
  ) {
    this.delivery = new Delivery(consumer, claimed, token, settings, {
      wants,
      ended: () => this.end(),
      extended() {},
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
      // The claim must stay with the lease that the worker renews.
      extend: async (options, surplus?: unknown) => {
        const call = rules.extend.check(options, surplus);
        if (this.isOver) return false;
        const isCurrent = [
          { key: `${api.prefix}attempts/${job.id}`, version: token },
          { key: `${api.prefix}claims/${job.id}`, exists: true },
        ];
        const { ok, results } = await api.kv.txn({ if: isCurrent, then: [{ type: 'timeToLive', lease }] }, call);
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
    this.onOver(this);
  }

  /** With `isInterrupted`, the worker is to blame if the handler throws, and the job keeps its attempt. */
  abort(reason: RaftError, isInterrupted: boolean): void {
    this.#isInterrupted ||= isInterrupted;
    this.#reason ??= reason;
    this.#controller?.abort(reason);
  }

  /** Gives the step that ends the delivery, unless the handler has ended it. It never throws. */
  async perform(
    handler: (job: RunningJob<T>) => unknown,
    report: (error: unknown, job: RunningJob<T>) => void,
  ): Promise<Ending | undefined> {
    try {
      const result = await handler(this.job);
      // An acknowledgement that has failed must not be replaced by one without its steps, even if the handler ignores the error.
      const outcomes = this.#calls.length === 0 ? [] : await Promise.allSettled(this.#calls);
      if (this.isOver) return undefined;
      for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
      return this.#ackStep(result);
    } catch (error) {
      await Promise.allSettled(this.#calls);
      if (!this.#isInterrupted) report(error, this.job);
      if (this.isOver) return undefined;
      return this.#isInterrupted ? this.delivery.requeueStep('release') : this.delivery.requeueStep('fail', error);
    }
  }

  /** The work is done, so a result that cannot be kept must not repeat it. */
  #ackStep(result: unknown): Ending {
    try {
      return this.delivery.ackStep(result);
    } catch (error) {
      return { ...this.delivery.ackStep(undefined), dropped: errorText(RaftError.from(error).message) };
    }
  }

  #signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }
}
