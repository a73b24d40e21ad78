import { type Holding, RaftError } from '@raft/core';
import type { Renewal, RenewalOrder } from '@raft/kv';
import { Version2Claims } from '../compat/queue-version-2.js';
import { isTransient, Scope, sleep } from '../waiting.js';
import { type Channel, mayBeTooOld } from './channel.js';
import { type Claim, claimOf, type DeliverySettings, type Ending, errorText } from './delivery.js';
import { perWrite, sizeOf } from './push.js';
import { Run } from './run.js';
import { leastClaimTimeoutMs } from './taker.js';
import type { RunningJob, WorkOptions } from './types.js';
import { Waiter } from './waiter.js';

const retryAfterMs = { transient: 100, lasting: 1_000 };

interface Finished<T> {
  readonly run: Run<T>;
  readonly step: Ending;
}

/**
 * `work`. It has one command in flight, which ends the deliveries whose handlers have finished and claims jobs for the free slots. The jobs
 * of one claim share a lease, which is renewed like that of a lock for as long as one of them is unfinished.
 */
export class Worker<T> {
  readonly #waiter: Waiter;
  readonly #version2: Version2Claims;
  /** Aborts when no more jobs are to be taken. */
  readonly #draining = new AbortController();
  /** Aborts when claims are no longer extended and commands no longer repeated. */
  readonly #abandoned = new AbortController();
  /** The runs whose handlers have not returned. */
  readonly #running = new Set<Run<T>>();
  readonly #renewals = new Set<Renewal>();
  readonly #finished: Finished<T>[] = [];
  readonly #done: Promise<void>;
  #renew: ((order: RenewalOrder) => Renewal) | undefined;
  #onChange: (() => void) | undefined;
  #leaving: Promise<unknown> | undefined;
  #isWatching = false;
  #lastWarning = '';

  constructor(
    private readonly channel: Channel,
    private readonly settings: DeliverySettings,
    private readonly handler: (job: RunningJob<T>) => unknown,
    private readonly concurrency: number,
    private readonly onError: WorkOptions<T>['onError'],
  ) {
    this.#waiter = new Waiter(channel);
    this.#version2 = new Version2Claims(channel, settings.ackWithinMs);
    const { holdings } = channel.kv;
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
    await sleep(this.channel.kv.clock, timeoutMs, waiting.signal);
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
      const wantsJobs = this.#free > 0 && !this.#waiter.isAsleep;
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
    this.#leaving = Promise.all([this.#leaving, this.#waiter.leave()]);
    return this.#leaving;
  }

  #watch(): void {
    if (this.#isWatching || !this.#waiter.isAsleep) return;
    this.#isWatching = true;
    void this.#waiter
      .woken(this.#draining.signal)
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
    await sleep(this.channel.kv.clock, retryAfterMs[isTransient(error) ? 'transient' : 'lasting'], signal);
  }

  async #exchange(): Promise<void> {
    const { channel } = this;
    const { signal } = this.#draining;
    if (!channel.isUpgraded && this.#finished.length > 0) return this.#sendEach(this.#finished.length);
    this.#renew ??= await channel.kv.forQueues.renewals(this.settings.ackWithinMs);
    if (channel.isUpgraded || !(await channel.isVersion2(signal))) return this.#sendBatch();
    // The wait for a job ends when a handler does, whose acknowledgement is then due.
    using scope = new Scope(signal);
    this.#onChange = () => scope.abort(null);
    if (this.#finished.length > 0) return;
    const claim = await this.#version2.next(scope.signal).catch((error) => {
      if (scope.signal.aborted) return null;
      throw error;
    });
    if (claim !== null) await this.#start(claim);
  }

  async #sendBatch(): Promise<void> {
    const { channel } = this;
    // Handlers that end in the same turn share the command.
    await undefined;
    const batch = this.#nextBatch();
    const count = batch.length < this.#finished.length ? 0 : this.#free;
    const then = batch.map(({ step }) => channel.step(step));
    if (count > 0) then.push(this.#waiter.claim(count, this.settings.ackWithinMs));
    if (then.length === 0) return;
    const sentAt = channel.kv.clock.now();
    const sent = await channel.send('work', { then }, { timeoutMs: leastClaimTimeoutMs }).catch(async (error) => {
      if (isTransient(error)) throw error;
      if (batch.length > 0) return this.#sendEach(batch.length);
      if (!mayBeTooOld(error) || !(await channel.isVersion2())) throw error;
    });
    if (sent === undefined) return;
    for (const { run } of this.#finished.splice(0, batch.length)) run.end();
    if (count === 0) return;
    const claim = claimOf(sent.results.at(-1)!, sent.index, sentAt);
    this.#waiter.answered(sent.results.at(-1)!, sent.index, claim.jobs.length < count);
    if (claim.jobs.length > 0) await this.#start(claim);
  }

  #nextBatch(): Finished<T>[] {
    let bytes = 0;
    const end = this.#finished.findIndex(({ step }, i) => {
      bytes += 3 * this.channel.name.length + ('value' in step ? sizeOf(step.value) : 0);
      bytes += 'error' in step ? sizeOf(step.error) : 0;
      return i > 0 && (i === perWrite.steps - 1 || bytes > perWrite.bytes);
    });
    return this.#finished.slice(0, end < 0 ? undefined : end);
  }

  /** For a cluster at application version 2, and for steps that together go beyond a limit. */
  async #sendEach(count: number): Promise<undefined> {
    const send = async (finished: Finished<T>): Promise<void> => {
      const { run, step } = finished;
      const { delivery } = run;
      const bare = (dropped: string): Ending => ({ ...delivery.ackStep(undefined), dropped });
      try {
        if (!('value' in step)) await delivery.send(step);
        else if (!this.channel.isUpgraded) await delivery.send(bare('the cluster was being upgraded'));
        else {
          await delivery.send(step).catch((error) => {
            if (isTransient(error)) throw error;
            return delivery.send(bare(errorText(RaftError.from(error).message)));
          });
        }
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
    const { channel, settings } = this;
    const { kv } = channel;
    const { ackWithinMs: ttlMs } = settings;
    let { sentAt } = claim;
    // After a slow claim, as during an election, little of the time could be trusted. If this fails, the signals abort at once.
    if (kv.clock.now() - sentAt >= ttlMs / 2) {
      const now = kv.clock.now();
      const renewed = kv.keepAlive(claim.lease, { timeoutMs: ttlMs }).then(() => now);
      sentAt = await renewed.catch(() => claim.sentAt);
    }
    const open = new Set<Run<T>>();
    let renewal: Renewal | undefined;
    const close = (run: Run<T>): void => {
      if (!open.delete(run) || open.size > 0 || renewal === undefined) return;
      renewal.stop();
      this.#renewals.delete(renewal);
    };
    // The handler that calls `ack` is about to free its slot.
    const nextWait = (): [Waiter, number] | undefined =>
      this.#draining.signal.aborted ? undefined : [this.#waiter, Math.min(perWrite.steps, this.#free + 1)];
    for (const job of claim.jobs) open.add(new Run<T>(channel, job, claim, settings, nextWait, close));
    if (!this.#draining.signal.aborted) {
      const lost = (why: string, cause: unknown): void => {
        const message = `the claim of the job may be lost: its lease ${why}`;
        for (const run of open) run.abort(new RaftError('RAFT_LEASE_EXPIRED', message, { cause }), false);
      };
      renewal = this.#renew!({ id: claim.lease, ttlMs, ageMs: kv.clock.now() - sentAt, lost });
      this.#renewals.add(renewal);
    }
    for (const run of [...open]) {
      if (this.#draining.signal.aborted) this.#finished.push({ run, step: run.delivery.giveBackStep('release') });
      else void this.#perform(run);
    }
  }

  async #perform(run: Run<T>): Promise<void> {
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
      process.emitWarning(`${what} of the queue '${this.channel.name}' failed: ${text}`, { type: 'RaftQueueWarning' });
    };
    const { onError = warn } = this;
    (async () => onError(error, job))().catch(warn);
  }
}
