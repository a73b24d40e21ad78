// biome-ignore-all lint/complexity/noArguments: a surplus argument is rejected, and must not appear in the signatures.

import type { ApplyOptions, ReadOptions, ReadResult } from '@raft/core';
import {
  fromWire,
  type JsonValue,
  type KvPushStep,
  type KvQueueAction,
  type KvQueueQuery,
  queueSettingsProblem,
} from '@raft/kv';
import { isJobId, mayBeTooOld } from '@raft/kv/internal';
import { UpgradingConsumer } from '../compat/queue-upgrade.js';
import type { Kv } from '../keys.js';
import { checkInteger, checkKv, invalid } from '../options.js';
import { persist, type WaitOptions } from '../waiting.js';
import { QueueApi, readQueue } from './api.js';
import type { Consumer } from './consumer.js';
import type { DeliverySettings } from './delivery.js';
import { jobOptionsOf, pushMany, pushSteps, stepOf } from './push.js';
import { resultOf } from './results.js';
import { rules } from './rules.js';
import { Taker } from './taker.js';
import type {
  Job,
  JobInfo,
  JobOptions,
  JobState,
  ListOptions,
  PushManyOptions,
  Queue,
  QueueCounts,
  QueueLimits,
  QueueOptions,
  QueueStatus,
  QueueWorker,
  RunningJob,
  WorkOptions,
} from './types.js';
import { Worker } from './worker.js';

interface QueuePage {
  readonly queues: readonly QueueStatus[];
  readonly next: string | null;
}

const states: readonly JobState[] = ['waiting', 'delayed', 'active', 'dead'];

/** A queue of jobs with at-least-once delivery: see docs/jobs.md. `T` is JSON or bytes, and is not checked at run time. */
export function queue<T = JsonValue>(kv: Kv, name: string, options: QueueOptions = {}): Queue<T> {
  checkKv(kv);
  const { ackWithinMs = 30_000, keepResultsMs, ...defaults } = rules.queue.check(options, arguments[3]) ?? {};
  checkInteger('ackWithinMs', ackWithinMs, 1);
  checkInteger('keepResultsMs', keepResultsMs ?? 0, 0, 1e12);
  const settings = { ackWithinMs, keepResultsMs: keepResultsMs ?? 3_600_000, recordsAll: keepResultsMs !== undefined };
  return new JobQueue(new QueueApi(kv, name), settings, jobOptionsOf(defaults));
}

/** All queues that have a job, a worker that waits, a result, a setting or a failure, by name. */
export async function listQueues(kv: Kv, options?: ReadOptions): Promise<QueueStatus[]> {
  checkKv(kv);
  const call = rules.listQueues.check(options, arguments[2]);
  const all: QueueStatus[] = [];
  for (let after: string | null = ''; after !== null; ) {
    const query: KvQueueQuery = { read: 'queues', now: kv.clock.wallNow(), after };
    const { value }: ReadResult<QueuePage> = await readQueue(kv, 'listQueues', query, call);
    all.push(...value.queues);
    after = value.next;
  }
  return all.sort((a, b) => (a.name < b.name ? -1 : 1));
}

class JobQueue<T> implements Queue<T> {
  readonly #api: QueueApi;
  readonly #settings: DeliverySettings;
  readonly #defaults: JobOptions;
  readonly #taker: Taker<T>;

  constructor(api: QueueApi, settings: DeliverySettings, defaults: JobOptions) {
    this.#api = api;
    this.#settings = settings;
    this.#defaults = defaults;
    this.#taker = new Taker(api, settings, () => this.#newConsumer());
  }

  async push(value: unknown, options?: JobOptions & ApplyOptions): Promise<string> {
    const call = rules.push.check(options, arguments[2]);
    const step = stepOf(this.#api, value, jobOptionsOf(this.#defaults, call));
    return (await pushSteps(this.#api, [step], call && rules.apply.pick<ApplyOptions>(call)))[0]!;
  }

  async pushMany(values: readonly unknown[], options?: PushManyOptions<never>): Promise<string[]> {
    const call = rules.pushMany.check(options as PushManyOptions<unknown> | undefined, arguments[2]);
    return pushMany(this.#api, values, this.#defaults, call);
  }

  pushStep(value: unknown, options?: JobOptions): KvPushStep<never> {
    const given = jobOptionsOf(this.#defaults, rules.pushStep.check(options, arguments[2]));
    // The value has the queue's type, so the step must fit a transaction of a client with any type of values.
    return { ...stepOf(this.#api, value, given), namespace: this.#api.kv.prefix } as KvPushStep<never>;
  }

  work(handler: (job: RunningJob<T>) => unknown, options?: WorkOptions<T>): QueueWorker {
    if (typeof handler !== 'function') throw rules.work.error('takes the handler first: work(handler, options)');
    const { concurrency = 1, onError } = rules.work.check(options, arguments[2]) ?? {};
    checkInteger('concurrency', concurrency, 1);
    const settings = { ...this.#settings, recordsAll: true };
    const worker = new Worker(this.#api, this.#newConsumer(), settings, handler, concurrency, onError ?? undefined);
    // As a listener, it gets the arguments of the event.
    const stop = async (given?: { readonly timeoutMs?: number }): Promise<void> => {
      const { timeoutMs = 30_000 } = (given?.constructor === Object && rules.stop.check(given)) || {};
      checkInteger('timeoutMs', timeoutMs, 0);
      await worker.stop(timeoutMs);
    };
    return { stop, [Symbol.asyncDispose]: () => stop() };
  }

  async take(options?: WaitOptions): Promise<Job<T>> {
    return this.#taker.take(rules.take.check(options, arguments[1]) ?? {});
  }

  async *jobs(options?: Pick<WaitOptions, 'signal'>): AsyncGenerator<Job<T>, void> {
    yield* this.#taker.jobs(rules.jobs.check(options, arguments[1]) ?? {});
  }

  async finished<R>(id: string, options?: WaitOptions): Promise<R> {
    const call = rules.finished.check(options, arguments[2]) ?? {};
    const api = this.#api;
    checkId(id);
    const attempt = (signal: AbortSignal) => resultOf(api, id, this.#settings.keepResultsMs, signal);
    return (await persist(api.kv, call, `job ${id} of the queue '${api.name}' did not finish`, attempt)) as R;
  }

  async size(options?: ReadOptions): Promise<number> {
    const call = rules.size.check(options, arguments[1]);
    const { kv, prefix } = this.#api;
    try {
      const { waiting, delayed, active } = await this.#status('size', call);
      return waiting + delayed + active;
    } catch (error) {
      if (mayBeTooOld(error)) return kv.count(`${prefix}jobs/`, call);
      throw error;
    }
  }

  async counts(options?: ReadOptions): Promise<QueueCounts> {
    const { waiting, delayed, active, dead } = await this.#status('counts', rules.counts.check(options, arguments[1]));
    return { waiting, delayed, active, dead };
  }

  async status(options?: ReadOptions): Promise<QueueStatus> {
    return this.#status('status', rules.status.check(options, arguments[1]));
  }

  async list(state: JobState, options?: ListOptions): Promise<{ jobs: JobInfo<T>[]; next: string | null }> {
    const { after, limit = 100, ...call } = rules.list.check(options, arguments[2]) ?? {};
    const { kv, name } = this.#api;
    checkInteger('limit', limit, 1, 1_000);
    const query = { read: 'jobs', queue: name, state: checkState(state), limit, after: after ?? '' } as const;
    const { jobs, next } = (await readQueue<{ jobs: JobInfo<T>[]; next: string | null }>(kv, 'list', query, call))
      .value;
    return { jobs: jobs.map(fromWire), next };
  }

  async get(id: string, options?: ReadOptions): Promise<JobInfo<T> | null> {
    const call = rules.get.check(options, arguments[2]);
    const { kv, name } = this.#api;
    const query = { read: 'job', queue: name, id: checkId(id) } as const;
    return fromWire((await readQueue<JobInfo<T> | null>(kv, 'get', query, call)).value);
  }

  async retry(id: string, options?: ApplyOptions): Promise<boolean> {
    const call = rules.retry.check(options, arguments[2]);
    return (await this.#api.run('retry', { action: 'retry', id: checkId(id) }, call)).ok!;
  }

  async retryAll(options?: ApplyOptions): Promise<number> {
    return this.#repeat({ action: 'retryAll' }, rules.retryAll.check(options, arguments[1]));
  }

  async remove(id: string, options?: ApplyOptions): Promise<boolean> {
    const call = rules.remove.check(options, arguments[2]);
    return (await this.#api.run('remove', { action: 'remove', id: checkId(id) }, call)).ok!;
  }

  async removeAll(state: JobState, options?: ApplyOptions): Promise<number> {
    const call = rules.removeAll.check(options, arguments[2]);
    return this.#repeat({ action: 'removeAll', state: checkState(state) }, call);
  }

  async pause(options?: ApplyOptions): Promise<void> {
    await this.#api.run('pause', { action: 'configure', paused: true }, rules.pause.check(options, arguments[1]));
  }

  async resume(options?: ApplyOptions): Promise<void> {
    await this.#api.run('resume', { action: 'configure', paused: false }, rules.resume.check(options, arguments[1]));
  }

  async setLimits(limits: Partial<QueueLimits>, options?: ApplyOptions): Promise<void> {
    const call = rules.setLimits.check(options, arguments[2]);
    const given = rules.limits.pick(rules.limits.required(limits));
    const problem = queueSettingsProblem(given);
    if (problem !== undefined) throw invalid(problem);
    await this.#api.run('setLimits', { action: 'configure', ...given }, call);
  }

  #newConsumer(): Consumer {
    return new UpgradingConsumer(this.#api, this.#settings.ackWithinMs);
  }

  async #status(what: string, options: ReadOptions | undefined): Promise<QueueStatus> {
    const { kv, name } = this.#api;
    const query = { read: 'status', queue: name, now: kv.clock.wallNow() } as const;
    return (await readQueue<QueueStatus>(kv, what, query, options)).value;
  }

  /** It ends after as many jobs as there were at first, also if others keep coming. */
  async #repeat(action: KvQueueAction, options: ApplyOptions | undefined): Promise<number> {
    if (options?.session !== undefined && 'sequence' in options.session) {
      throw invalid(`${action.action} can need several writes, and so takes no sequence number`);
    }
    for (let done = 0, most: number | undefined; ; ) {
      const { count = 0, left = 0 } = await this.#api.run(action.action, action, options);
      done += count;
      most ??= count + left;
      if (left === 0 || done >= most) return done;
    }
  }
}

function checkId(id: string): string {
  if (isJobId(id)) return id;
  throw invalid('the id of a job must be the string of 16 digits that push has returned');
}

function checkState(state: JobState): JobState {
  if (states.includes(state)) return state;
  throw invalid(`the state of a job must be one of ${states.join(', ')}`);
}
