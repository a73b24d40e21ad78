import { RaftError } from '@raft/core';
import type { Holding } from '@raft/core/internal';
import type { Renewal, RenewalOrder } from '@raft/kv';
import { isTransient, Scope, sleep } from '../waiting.js';
import type { QueueApi } from './api.js';
import type { Claim, Consumer, Ending } from './consumer.js';
import { type DeliverySettings, errorText } from './delivery.js';
import { JobExecution } from './execution.js';
import { perWrite, sizeOf } from './push.js';
import type { RunningJob, WorkOptions } from './types.js';

const retryAfterMs = { transient: 100, lasting: 1_000 };

interface Finished<T> {
  readonly run: JobExecution<T>;
  readonly step: Ending;
}

/**
 * `work`. It has one command in flight, which ends the deliveries whose handlers have finished and claims jobs for the free slots. The jobs
 * of one claim share a lease, which is renewed like that of a lock for as long as one of them is unfinished.
 */
export class Worker<T> {
  /** Aborts when no more jobs are to be taken. */
  readonly #draining = new AbortController();
  /** Aborts when claims are no longer extended and commands no longer repeated. */
  readonly #abandoned = new AbortController();
  /** The runs whose handlers have not returned. */
  readonly #running = new Set<JobExecution<T>>();
  readonly #renewals = new Set<Renewal>();
  readonly #finished: Finished<T>[] = [];
  readonly #done: Promise<void>;
  #renew: ((order: RenewalOrder) => Renewal) | undefined;
  #onChange: (() => void) | undefined;
  #leaving: Promise<unknown> | undefined;
  #isWatching = false;
  #lastWarning = '';

  constructor(
    private readonly api: QueueApi,
    private readonly consumer: Consumer,
    private readonly settings: DeliverySettings,
    private readonly handler: (job: RunningJob<T>) => unknown,
    private readonly concurrency: number,
    private readonly onError: WorkOptions<T>['onError'],
  ) {
    const { holdings } = api.kv;
    const holding: Holding = {
      interrupt: (reason) => this.#interrupt(reason),
      release: async () => {},
      abandon: (reason) => {
        if (!holdings.isGraceful && !this.#draining.signal.aborted) this.#report(reason);
        this.#abandon(reason);
      },
    };
    const [forget, task] = [holdings.add(holding), holdings.task(holding)];
    this.#done = this.#loop().finally(() => {
      forget();
      task[Symbol.dispose]();
    });
  }

  async stop(timeoutMs: number): Promise<void> {
    this.#drain();
    using waiting = new Scope(this.#abandoned.signal);
    void this.#done.then(() => waiting.abort(null));
    await sleep(this.api.kv.clock, timeoutMs, waiting.signal);
    if (waiting.signal.aborted) return;
    this.#abandon(
      new RaftError('RAFT_STOPPED', `the worker was stopped, and its job did not end within ${timeoutMs} ms`),
    );
  }

  get #free(): number {
    return this.#draining.signal.aborted ? 0 : Math.min(perWrite.steps, this.concurrency - this.#running.size);
  }

  #drain(): void {
    this.#draining.abort(null);
    this.#onChange?.();
  }

  #interrupt(reason: RaftError): void {
    this.#drain();
    for (const run of this.#running) run.abort(reason, true);
  }

  #abandon(reason: RaftError): void {
    this.#abandoned.abort(reason);
    for (const renewal of this.#renewals) renewal.stop();
    this.#interrupt(reason);
  }

  async #loop(): Promise<void> {
    const { signal: draining } = this.#draining;
    while (!draining.aborted || this.#running.size + this.#finished.length > 0) {
      const wantsJobs = this.#free > 0 && !this.consumer.isAsleep;
      if (wantsJobs || this.#finished.length > 0) await this.#exchange().catch((error) => this.#pauseAfter(error));
      else {
        // A worker that drains must not be woken in place of another.
        if (draining.aborted) void this.#leave();
        else this.#watch();
        await new Promise<void>((resolve) => {
          this.#onChange = resolve;
        });
      }
    }
    await this.#leave();
  }

  #leave(): Promise<unknown> {
    this.#leaving = Promise.all([this.#leaving, this.consumer.leave()]);
    return this.#leaving;
  }

  #watch(): void {
    if (this.#isWatching || !this.consumer.isAsleep) return;
    this.#isWatching = true;
    void this.consumer
      .wait(this.#draining.signal)
      .catch((error) => (this.#draining.signal.aborted ? undefined : this.#pauseAfter(error)))
      .then(() => {
        this.#isWatching = false;
        this.#onChange?.();
      });
  }

  async #pauseAfter(error: unknown): Promise<void> {
    const { signal } = this.#finished.length > 0 ? this.#abandoned : this.#draining;
    if (error instanceof RaftError && error.code === 'RAFT_STOPPED') {
      if (!this.#draining.signal.aborted) this.#report(error);
      this.#abandon(error);
    }
    if (this.#abandoned.signal.aborted) this.#finished.length = 0;
    if (signal.aborted) return;
    if (!isTransient(error)) this.#report(error);
    await sleep(this.api.kv.clock, retryAfterMs[isTransient(error) ? 'transient' : 'lasting'], signal);
  }

  async #exchange(): Promise<void> {
    const { signal } = this.#draining;
    this.#renew ??= await this.api.kv.commands.renewals(this.settings.ackWithinMs);
    // Handlers that end in the same turn share the command.
    await undefined;
    const endings = this.#nextBatch().map(({ step }) => step);
    const count = endings.length < this.#finished.length ? 0 : this.#free;
    if (endings.length + count === 0) return this.#sendEach(this.#finished.length);
    let claim: Claim | null;
    try {
      claim = await this.consumer.claim(count, signal, endings);
    } catch (error) {
      if (endings.length === 0 && signal.aborted) return;
      if (endings.length === 0 || isTransient(error)) throw error;
      return this.#sendEach(endings.length);
    }
    for (const { run } of this.#finished.splice(0, endings.length)) run.end();
    if (claim !== null) await this.#start(claim);
  }

  #nextBatch(): Finished<T>[] {
    let bytes = 0;
    const end = this.#finished.findIndex(({ step }, i) => {
      bytes += 3 * this.api.name.length + ('value' in step ? sizeOf(step.value) : 0);
      bytes += 'error' in step ? sizeOf(step.error) : 0;
      return i === this.consumer.maxEndings || (i > 0 && bytes > perWrite.bytes);
    });
    return this.#finished.slice(0, end < 0 ? undefined : end);
  }

  /** For steps that cannot share a command. A result that the cluster rejects is dropped, since the job is done. */
  async #sendEach(count: number): Promise<undefined> {
    const send = async (finished: Finished<T>): Promise<void> => {
      const { run, step } = finished;
      const { delivery } = run;
      const bare = (dropped: string): Ending => ({ ...delivery.ackStep(undefined), dropped });
      try {
        await delivery.send(step).catch((error) => {
          if (isTransient(error) || !('value' in step)) throw error;
          return delivery.send(bare(errorText(RaftError.from(error).message)));
        });
      } catch (error) {
        if (isTransient(error)) throw error;
        // The claim times out, and the job is delivered again.
        if (!this.#abandoned.signal.aborted) this.#report(error, run.job);
        run.end();
      }
      this.#finished.splice(this.#finished.indexOf(finished), 1);
    };
    for (const outcome of await Promise.allSettled(this.#finished.slice(0, count).map(send))) {
      if (outcome.status === 'rejected') throw outcome.reason;
    }
  }

  async #start(claim: Claim): Promise<void> {
    const { api, settings } = this;
    const { kv } = api;
    const { ackWithinMs: ttlMs } = settings;
    let { sentAt } = claim;
    // After a slow claim, as during an election, little of the time could be trusted. If this fails, the signals abort at once.
    if (kv.clock.now() - sentAt >= ttlMs / 2) {
      const now = kv.clock.now();
      const renewed = kv.keepAlive(claim.lease, { timeoutMs: ttlMs }).then(() => now);
      sentAt = await renewed.catch(() => claim.sentAt);
    }
    const open = new Set<JobExecution<T>>();
    let renewal: Renewal | undefined;
    const close = (run: JobExecution<T>): void => {
      if (!open.delete(run) || open.size > 0 || renewal === undefined) return;
      renewal.stop();
      this.#renewals.delete(renewal);
    };
    // The handler that calls `ack` is about to free its slot.
    const wants = (): number => (this.#draining.signal.aborted ? 0 : Math.min(perWrite.steps, this.#free + 1));
    for (const job of claim.jobs) open.add(new JobExecution<T>(api, this.consumer, job, claim, settings, wants, close));
    if (!this.#draining.signal.aborted) {
      const lost = (why: string, cause: unknown): void => {
        const message = `the claim of the job may be lost: its lease ${why}`;
        for (const run of open) run.abort(new RaftError('RAFT_LEASE_EXPIRED', message, { cause }), false);
      };
      renewal = this.#renew!({ id: claim.lease, ttlMs, ageMs: kv.clock.now() - sentAt, lost });
      this.#renewals.add(renewal);
    }
    for (const run of [...open]) {
      if (this.#draining.signal.aborted) this.#finished.push({ run, step: run.delivery.requeueStep('release') });
      else void this.#perform(run);
    }
  }

  async #perform(run: JobExecution<T>): Promise<void> {
    this.#running.add(run);
    const step = await run.perform(this.handler, (error, job) => this.#report(error, job));
    this.#running.delete(run);
    if (step !== undefined) this.#finished.push({ run, step });
    this.#onChange?.();
  }

  /** Nothing that `onError` does ends the worker. */
  #report(error: unknown, job?: RunningJob<T>): void {
    const warn = (cause: unknown): void => {
      const text = errorText(job === undefined && cause instanceof RaftError ? cause.message : cause);
      if (text === this.#lastWarning) return;
      this.#lastWarning = text;
      const what = job === undefined ? 'the worker' : `job ${job.id}`;
      process.emitWarning(`${what} of the queue '${this.api.name}' failed: ${text}`, { type: 'RaftQueueWarning' });
    };
    const { onError = warn } = this;
    (async () => onError(error, job))().catch(warn);
  }
}
