import { type ApplyOptions, RaftError } from '@raft/core';
import type { Holding } from '@raft/core/internal';
import type { KvQueueResult } from '@raft/kv';
import { isOverload, RetryDelays } from '@raft/kv/internal';
import { isTransient, Scope, sleep } from '../waiting.js';
import type { Ending } from './consumer.js';
import type { Source } from './delivery.js';
import type { JobExecution } from './execution.js';
import { Isolation } from './isolation.js';
import { Presence } from './presence.js';
import { perWrite, sizeOf } from './push.js';
import { Registration } from './registry.js';
import { evictionReporterOf, reporterOf } from './reporter.js';
import { Runner } from './runner.js';
import type { RunningJob, WorkerSettings, WorkOptions } from './types.js';

interface Finished<T> {
  readonly execution: JobExecution<T>;
  readonly step: Ending;
  /** It was sent as an urgent command once. If that was rejected too, it is too large to be urgent. */
  wasUrgent?: boolean;
}

/**
 * The loop of `work`. It has one command in flight, which ends the finished deliveries and claims jobs for the free
 * slots.
 */
export class Worker<T> {
  settings: WorkerSettings;
  readonly #backoff: Readonly<Record<'transient' | 'lasting', RetryDelays>>;
  readonly #source: Source;
  readonly #runner: Runner<T>;
  readonly #isolation: Isolation;
  readonly #noteEvictions: ReturnType<typeof evictionReporterOf>;
  readonly #registration: Registration;
  readonly #report: NonNullable<WorkOptions<T>['onError']>;
  /** Aborts when no more jobs are to be taken. */
  readonly #draining = new AbortController();
  /** Aborts when claims are no longer extended and commands no longer repeated. */
  readonly #abandoned = new AbortController();
  readonly #finished: Finished<T>[] = [];
  readonly #done: Promise<unknown>;
  #onChange: (() => void) | undefined;
  #leaving: Promise<unknown> | undefined;
  #watching: AbortController | undefined;

  constructor(
    source: Source,
    handler: (job: RunningJob<T>) => unknown,
    concurrency: number,
    onError: WorkOptions<T>['onError'],
  ) {
    const { api } = source;
    const { holdings } = api.kv;
    const { signal: draining } = this.#draining;
    this.settings = { concurrency, paused: false };
    this.#source = source;
    this.#backoff = {
      transient: new RetryDelays(api.kv.clock),
      lasting: new RetryDelays(api.kv.clock, { firstMs: 1_000, maxMs: 2_000 }),
    };
    this.#report = reporterOf(api.name, onError);
    this.#noteEvictions = evictionReporterOf(api, this.#report);
    this.#isolation = new Isolation(api.kv, () => this.#onChange?.());
    this.#runner = new Runner(source, this.#isolation, {
      handler,
      draining,
      report: this.#report,
      mayStart: () => !this.settings.paused && this.#runner.running.size < this.settings.concurrency,
      // Count one more free slot, because the handler that is ending its job is about to return.
      wants: () => this.#freeSlots(1),
      finished: (execution, step) => {
        if (step !== undefined) this.#finished.push({ execution, step });
        this.#onChange?.();
      },
    });
    this.#registration = new Registration(api, Presence.of(api.kv, source.settings.ackWithinMs), this);
    const holding: Holding = {
      interrupt: (reason) => this.#interrupt(reason),
      // Claims are not released, since their handlers may still run. The stop waits only until the map knows about the
      // shutdown, so that it treats the expiry of these claims as an interruption.
      isUnused: () => true,
      release: () => this.#runner.excuse(),
      abandon: (reason) => {
        if (!holdings.isGraceful && !draining.aborted) this.#report(reason);
        this.#abandon(reason);
      },
    };
    const forget = holdings.add(holding);
    const task = holdings.task(holding);
    this.#done = Promise.all([this.#registration.keep(draining), this.#loop()]).finally(() => {
      this.#runner.close();
      forget();
      task[Symbol.dispose]();
    });
  }

  configure(changes: Partial<WorkerSettings>): void {
    this.settings = { ...this.settings, ...changes };
    this.#registration.publish();
    // Unregister as an idle worker, because the map still has the old number of free slots. The next claim registers
    // again.
    void this.#leave();
    this.#onChange?.();
  }

  async stop(timeoutMs: number): Promise<void> {
    this.#drain();
    using waiting = new Scope(this.#abandoned.signal);
    void this.#done.then(() => waiting.abort(null));
    await sleep(this.#source.api.kv.clock, timeoutMs, waiting.signal);
    if (waiting.signal.aborted) return;
    const excused = this.#runner.excuse();
    this.#abandon(
      new RaftError('RAFT_STOPPED', `the worker was stopped, and its job did not end within ${timeoutMs} ms`),
    );
    await excused;
  }

  #freeSlots(more = 0): number {
    const { paused, concurrency } = this.settings;
    if (paused || this.#draining.signal.aborted) return 0;
    return Math.max(0, Math.min(perWrite.steps, concurrency - this.#runner.usedSlots + more));
  }

  /**
   * Stops taking jobs. First tells the map about the shutdown, so that running jobs do not count as stalled if the
   * process is killed.
   */
  #drain(): void {
    void this.#runner.excuse();
    this.#draining.abort(null);
    this.#onChange?.();
  }

  #interrupt(reason: RaftError): void {
    this.#drain();
    for (const execution of this.#runner.running) execution.abort(reason, 'shutdown');
  }

  #abandon(reason: RaftError): void {
    this.#abandoned.abort(reason);
    this.#runner.close();
    this.#interrupt(reason);
  }

  async #loop(): Promise<void> {
    while (!this.#draining.signal.aborted || this.#runner.running.size + this.#finished.length > 0) {
      const wantsJobs = this.#freeSlots() > 0 && (!this.#source.consumer.isAsleep || this.#isolation.mustClaim);
      if (wantsJobs || this.#finished.length > 0) await this.#exchange().catch((error) => this.#pauseAfter(error));
      else await this.#idle();
    }
    await this.#leave();
  }

  #idle(): Promise<void> {
    // A stopping or paused worker unregisters as idle. Otherwise the map could wake it for a job instead of a worker
    // that would run it.
    if (this.#draining.signal.aborted || this.settings.paused) void this.#leave();
    else this.#watch();
    return new Promise((resolve) => {
      this.#onChange = resolve;
    });
  }

  #leave(): Promise<unknown> {
    this.#watching?.abort(null);
    this.#leaving = Promise.all([this.#leaving, this.#source.consumer.leave()]).then(() => {});
    return this.#leaving;
  }

  #watch(): void {
    const { consumer } = this.#source;
    if (this.#watching !== undefined || !consumer.isAsleep) return;
    this.#watching = new AbortController();
    const { signal } = this.#watching;
    void consumer
      .wait(signal)
      .catch((error) => (signal.aborted ? undefined : this.#pauseAfter(error)))
      .then(() => {
        this.#watching = undefined;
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
    await sleep(
      this.#source.api.kv.clock,
      this.#backoff[isTransient(error) ? 'transient' : 'lasting'].nextMs(error),
      signal,
    );
  }

  /**
   * Sends one command that ends the finished deliveries and claims jobs. An ending stays in `#finished` until the
   * cluster has answered, so it is sent again after a transient error. Its token makes that safe.
   */
  async #exchange(): Promise<void> {
    const { signal } = this.#draining;
    // Besides preparing the renewals, this `await` lets handlers that end in the same event-loop iteration share the
    // command.
    await this.#runner.prepare();
    const batch = this.#nextBatch();
    const count = batch.length < this.#finished.length ? 0 : this.#freeSlots();
    if (batch.length + count === 0) return this.#sendEach([...this.#finished]);
    const stalled = count > 0 ? this.#isolation.nextClaim() : 'pass';
    const onResults = (results: readonly KvQueueResult[]): void => {
      if (count > 0) {
        this.#isolation.claimed(stalled, results.at(-1)!);
        this.#noteEvictions(results.at(-1)!.evicted);
      }
      for (const [i, { execution }] of this.#finished.splice(0, batch.length).entries()) {
        const { dropped } = results[i]!;
        if (dropped !== undefined) execution.delivery.reportDropped(dropped);
        execution.end();
      }
    };
    try {
      const endings = batch.map(({ step }) => step);
      const claim = await this.#source.consumer.claim(count, signal, { endings, stalled, onResults });
      if (claim !== null) await this.#runner.start(claim);
    } catch (error) {
      if (batch.length === 0 && signal.aborted) return;
      if (isOverload(error)) await this.#sendUrgently();
      if (batch.length === 0 || isTransient(error)) throw error;
      await this.#sendEach(batch);
    } finally {
      this.#isolation.end();
    }
  }

  /** Records finished jobs ahead of an overload's queue, since they would run again if this process ended first. */
  #sendUrgently(): Promise<undefined> {
    const untried = this.#finished.filter(({ wasUrgent }) => wasUrgent !== true);
    for (const finished of untried) finished.wasUrgent = true;
    return this.#sendEach(untried, { urgent: true });
  }

  #nextBatch(): Finished<T>[] {
    const { api, consumer } = this.#source;
    const { maxEndings } = consumer;
    let bytes = 0;
    const end = this.#finished.findIndex(({ step }, i) => {
      bytes += 3 * api.name.length + ('value' in step ? sizeOf(step.value) : 0);
      bytes += 'error' in step ? sizeOf(step.error) : 0;
      return i === maxEndings || (i > 0 && bytes > perWrite.bytes);
    });
    return this.#finished.slice(0, end < 0 ? undefined : end);
  }

  /**
   * Sends one command per finished job, when batching is not possible. A rejected result is dropped, and its job still
   * completes.
   */
  async #sendEach(all: readonly Finished<T>[], options?: ApplyOptions): Promise<undefined> {
    const send = async (finished: Finished<T>): Promise<void> => {
      const { execution, step } = finished;
      const { delivery } = execution;
      try {
        await delivery.send(step, options).catch((error) => {
          if (isTransient(error) || !('value' in step) || this.#abandoned.signal.aborted) throw error;
          return delivery.send(delivery.ackStepWithout(error), options);
        });
      } catch (error) {
        if (isTransient(error)) throw error;
        // Give up on reporting this outcome. The claim will expire, and the job will be delivered again.
        if (!this.#abandoned.signal.aborted) this.#report(error, execution.job);
        execution.end();
      }
      this.#finished.splice(this.#finished.indexOf(finished), 1);
    };
    for (const outcome of await Promise.allSettled(all.map(send))) {
      if (outcome.status === 'rejected') throw outcome.reason;
    }
  }
}
