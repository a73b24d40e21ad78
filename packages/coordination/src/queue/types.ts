import type { ApplyOptions, ReadOptions } from '@raft/core';
import type { JsonValue, KvBackoff, KvInput, KvOperation, KvPushStep } from '@raft/kv';
import type { WaitOptions } from '../waiting.js';

export interface JobOptions {
  /** The job is due after this many milliseconds. Default 0. */
  readonly delayMs?: number | undefined;
  /** Jobs with a higher priority are delivered first. An integer within ±1,000,000,000. Default 0. */
  readonly priority?: number | undefined;
  /** While a job with this key is waiting, delayed or active, no other is added, and `push` returns the id of that one. */
  readonly dedupeKey?: string | undefined;
  /** The jobs of one group run one at a time, in the order in which they were pushed. */
  readonly group?: string | undefined;
  /**
   * The job becomes a dead letter after this many deliveries that end by a throw, a timeout or `nack`. Default: after 5 that end by a
   * throw or a timeout, and `nack` does not count.
   */
  readonly attempts?: number | undefined;
  /** The delay after a throw or `nack`; a number is a constant one. Default: 1 s, doubling, after a throw, and none after `nack`. */
  readonly backoff?: number | KvBackoff | undefined;
}

/** `attempts` and `backoff` are the defaults for the jobs that this object pushes. */
export interface QueueOptions extends Pick<JobOptions, 'attempts' | 'backoff'> {
  /** A job that is not acknowledged within this many milliseconds is delivered again. Default 30 000. */
  readonly ackWithinMs?: number;
  /** For how long the results of this object's workers are kept for `finished`; 0 keeps none. Default: an hour. */
  readonly keepResultsMs?: number;
}

export interface AckOptions extends ApplyOptions {
  /** Steps of a transaction, which are applied together with the acknowledgement, and only if that is valid. */
  readonly then?: readonly KvOperation<JsonValue | object>[];
  /** What `finished` gives: JSON or bytes of up to 256 KiB. */
  readonly result?: unknown;
}

export interface NackOptions extends ApplyOptions {
  /** Default: the job's `backoff`, or 0. */
  readonly delayMs?: number;
  /** Is kept, as text, as the job's last error. */
  readonly error?: unknown;
}

/** One delivery of a job. Its methods return false, and change nothing, once the delivery has ended. */
export interface Job<T> {
  /** The same in every delivery: use it to make the work idempotent. */
  readonly id: string;
  readonly value: T;
  /** Counts the job's deliveries from 1, so it is also a fencing token for this job. */
  readonly attempt: number;
  readonly group?: string;
  /** Removes the job from the queue. After the delivery has timed out, it still counts unless another worker has the job. */
  ack(options?: AckOptions): Promise<boolean>;
  /** Gives the job back, to be delivered again. */
  nack(options?: NackOptions): Promise<boolean>;
  /** Restarts the time for the acknowledgement. */
  extend(options?: ApplyOptions): Promise<boolean>;
}

/** A job as a handler of `work` gets it. */
export interface RunningJob<T> extends Job<T> {
  /** Aborts when the claim may be lost, when the node begins to stop, and when the time of the worker's `stop` is over. */
  readonly signal: AbortSignal;
}

export interface WorkOptions<T = JsonValue> {
  /** The most handlers that run at once. Default 1. */
  readonly concurrency?: number;
  /** Gets what a handler throws, with its job, and lasting errors of the cluster. The worker continues. Default: a process warning. */
  readonly onError?: (error: unknown, job?: RunningJob<T>) => void;
}

export interface QueueWorker extends AsyncDisposable {
  /**
   * Takes no more jobs, and waits until the running ones are acknowledged. After `timeoutMs` (default 30 000) it aborts their signals,
   * stops extending their claims, and resolves.
   */
  stop(options?: { readonly timeoutMs?: number }): Promise<void>;
}

export type JobState = 'waiting' | 'delayed' | 'active' | 'dead';

export type QueueCounts = Readonly<Record<JobState, number>>;

/** Limits for all workers together. Null is no limit. */
export interface QueueLimits {
  /** The most jobs that are active at once. */
  readonly concurrency: number | null;
  /** At most `limit` deliveries begin in any `windowMs`. */
  readonly rate: { readonly limit: number; readonly windowMs: number } | null;
}

export interface QueueStatus extends QueueCounts {
  readonly name: string;
  readonly paused: boolean;
  readonly limits: QueueLimits;
  /** The workers that wait for a job. One that has died counts until it is offered one. */
  readonly idleWorkers: number;
  /** The attempts that have failed so far, of all jobs. */
  readonly failures: number;
  /** For how long the oldest waiting job has been due; 0 if none waits. */
  readonly oldestAgeMs: number;
}

/** A job as it is stored. Dates are milliseconds since 1970, by the leader's clock. */
export interface JobInfo<T = JsonValue> {
  readonly id: string;
  readonly state: JobState;
  readonly value: T;
  /** The deliveries so far. */
  readonly attempt: number;
  /** The attempts that are used up. */
  readonly failures: number;
  readonly priority: number;
  readonly pushedAt: number;
  readonly attempts?: number;
  readonly group?: string;
  readonly dedupeKey?: string;
  /** The last error, and when it happened. */
  readonly error?: string;
  readonly failedAt?: number;
  /** The host and process that has an active job. */
  readonly worker?: string;
  /** When a delayed job is expected to be due. */
  readonly dueAt?: number;
}

export interface ListOptions extends ReadOptions {
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
  /** From 1 to 1,000. Default 100. A page also ends where its values exceed 2 MiB. */
  readonly limit?: number;
}

export interface PushManyOptions<V> extends Omit<JobOptions, 'dedupeKey'>, ApplyOptions {
  /** Gives further options for each job. */
  readonly each?: (value: V, index: number) => JobOptions;
}

export interface Queue<T> {
  /** Adds a job, once, and returns its id. */
  push<Given = T>(value: KvInput<T, Given>, options?: JobOptions & ApplyOptions): Promise<string>;
  /**
   * Adds jobs in order, and returns their ids. Up to 1,000 jobs of 512 KiB in all are added atomically, and more in several such writes.
   * If a later write fails, `details.ids` of the error has the ids of the jobs before it.
   */
  pushMany<Given = T>(
    values: readonly KvInput<T, Given>[],
    options?: PushManyOptions<KvInput<T, Given>>,
  ): Promise<string[]>;
  /** A step for `kv.txn` or `job.ack({ then })` that adds a job. */
  pushStep<Given = T>(value: KvInput<T, Given>, options?: JobOptions): KvPushStep<never>;
  /** Runs `handler` for each job. Its return acknowledges the job, with that result, and a throw uses up an attempt. */
  work(handler: (job: RunningJob<T>) => unknown, options?: WorkOptions<T>): QueueWorker;
  /** Waits for the next job: the oldest of the highest priority that is due. */
  take(options?: WaitOptions): Promise<Job<T>>;
  /** Takes one job after another, until the node is stopped gracefully. That stop waits for the body of the loop. */
  jobs(options?: Pick<WaitOptions, 'signal'>): AsyncGenerator<Job<T>, void>;
  /** Waits until a job is acknowledged, and gives its result. Throws `RAFT_JOB_FAILED` if it is dead, removed or unknown. */
  finished<R = JsonValue | undefined>(id: string, options?: WaitOptions): Promise<R>;
  /** The number of jobs that are waiting, delayed or active. */
  size(options?: ReadOptions): Promise<number>;
  counts(options?: ReadOptions): Promise<QueueCounts>;
  status(options?: ReadOptions): Promise<QueueStatus>;
  /** One page of the jobs in a state: waiting and delayed ones by the time that they are due, the others by id. */
  list(
    state: JobState,
    options?: ListOptions,
  ): Promise<{ readonly jobs: readonly JobInfo<T>[]; readonly next: string | null }>;
  /** Null if the job is finished, or never existed. */
  get(id: string, options?: ReadOptions): Promise<JobInfo<T> | null>;
  /** Gives a dead job all its attempts again, or makes a delayed one due. False for any other. */
  retry(id: string, options?: ApplyOptions): Promise<boolean>;
  /** Retries the dead jobs, in several writes if they are many, and returns their number. */
  retryAll(options?: ApplyOptions): Promise<number>;
  /** Removes a job in any state. A handler that has it runs on, and its acknowledgement fails. */
  remove(id: string, options?: ApplyOptions): Promise<boolean>;
  /** Removes the jobs in a state, in several writes if they are many, and returns their number. */
  removeAll(state: JobState, options?: ApplyOptions): Promise<number>;
  /** No job is delivered until `resume`. Active jobs finish, and jobs can be pushed. */
  pause(options?: ApplyOptions): Promise<void>;
  resume(options?: ApplyOptions): Promise<void>;
  /** Changes the given limits, and leaves the other as it is. */
  setLimits(limits: Partial<QueueLimits>, options?: ApplyOptions): Promise<void>;
}
