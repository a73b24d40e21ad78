import type { ApplyOptions, ReadOptions } from '@raft/base';
import type { ExactTime } from '@raft/base/helpers';
import type {
  JsonValue,
  KvBackoff,
  KvInput,
  KvOperation,
  KvPushStep,
  KvTransaction,
  KvTransactOptions,
} from '@raft/kv';
import type { WaitOptions } from '../waiting.js';

export interface JobOptions {
  /**
   * A custom id of up to 256 characters. Pushing it again adds nothing until the job's retention time is over, or the
   * job is cancelled or removed. To skip a push only while its job is unfinished, use `dedupeKey`.
   */
  readonly id?: string | undefined;
  /** The job is due at this `Date`, `Temporal.Instant` or `Temporal.ZonedDateTime`. A number is milliseconds since 1970. */
  readonly runAt?: ExactTime | number | undefined;
  /** A run in `work` fails after this time, and its signal aborts. (`timeoutMs` limits the call of `push`.) */
  readonly runTimeoutMs?: number | undefined;
  /**
   * How many stalls, such as expired claims, the job survives. Default: 4, or `attempts` - 1 if that is more; 0 if
   * `attempts` is 1. If it is set, each stop after an uncaught exception is a stall too, except the first.
   */
  readonly maxStalls?: number | undefined;
  /** The job is due after this many milliseconds. Default 0. */
  readonly delayMs?: number | undefined;
  /** Jobs with a higher priority are delivered first. An integer within ±1,000,000,000. Default 0. */
  readonly priority?: number | undefined;
  /**
   * While a job with this key is waiting, delayed or active, no other is added, and `push` returns the id of that one.
   */
  readonly dedupeKey?: string | undefined;
  /**
   * The jobs of one group run one at a time, in the order in which they were pushed. A dead letter holds up the rest
   * until it is retried or removed, unless `setOrdering` says to skip it.
   */
  readonly group?: string | undefined;
  /**
   * The job becomes a dead letter after this many throws or `nack`s. Default: after 5 throws, and `nack` does not
   * count.
   */
  readonly attempts?: number | undefined;
  /** The delay after a throw or `nack`; a number is a constant one. Default after a throw: 1 s, doubling. */
  readonly backoff?: number | KvBackoff | undefined;
}

/** The job options here are defaults: for the jobs that this object pushes, and for those that it gets without them. */
export interface QueueOptions extends Pick<JobOptions, 'attempts' | 'backoff' | 'maxStalls' | 'runTimeoutMs'> {
  /** A job that is not acknowledged within this many milliseconds is delivered again. Default 30 000. */
  readonly ackWithinMs?: number;
  /**
   * For how long completed jobs are kept at least, unless the queue has a retention. The longest time among the worker
   * and the queue's recent pushers counts. Default: an hour for a worker.
   */
  readonly keepResultsMs?: number;
}

export interface AckOptions extends ApplyOptions {
  /** Steps of a transaction, which are applied together with the acknowledgement, and only if that is valid. */
  readonly then?: readonly KvOperation<JsonValue | object>[];
  /** The value that `finished` resolves to: JSON or bytes of up to 256 KiB. */
  readonly result?: unknown;
}

export interface NackOptions extends ApplyOptions {
  /** Default: the job's `backoff`. Without either, the job is due at once, and backs off if that is repeated. */
  readonly delayMs?: number;
  /** Stored as text, as the job's last error. */
  readonly error?: unknown;
}

/** One delivery of a job. Its methods return false, and change nothing, once the delivery has ended. */
export interface Job<T> {
  /** The same in every delivery: use it to make the work idempotent. */
  readonly id: string;
  readonly value: T;
  /** Counts the job's deliveries from 1, so it is also a fencing token for this job. */
  readonly attempt: number;
  /**
   * Whether a throw or a timeout of this delivery makes the job a dead letter. Undefined until every member has
   * application version 5 of the map.
   */
  readonly isLastAttempt?: boolean;
  readonly group?: string;
  /** The last value that an earlier delivery passed to `progress`. */
  readonly lastProgress?: JsonValue;
  readonly schedule?: ScheduleTick;
  /** The W3C `traceparent` of the span that has pushed the job. */
  readonly trace?: string;
  /**
   * Reports JSON of up to 16,384 characters. Calls within 250 ms of a write are coalesced, and the last value is written
   * before the delivery ends. Resolves to whether the value is stored by then, and never rejects.
   */
  progress(value: JsonValue | object): Promise<boolean>;
  /** Ends this delivery without using an attempt. The job is due again after the delay. */
  snooze(delayMs: number, options?: ApplyOptions): Promise<boolean>;
  /**
   * Completes the job. It can still succeed after `ackWithinMs`, unless another worker holds the job, a later delivery
   * failed or was released, or the job is no longer first in its group.
   */
  ack(options?: AckOptions): Promise<boolean>;
  /**
   * Like `kv.transact`, and completes the job in the same commit, so its writes happen exactly once. Its result is the job's.
   * Rejects with `RAFT_LEASE_EXPIRED` where `ack` would give false, and with `RAFT_TIMEOUT` after `runTimeoutMs`.
   */
  transact<R, V = JsonValue>(
    work: (tx: KvTransaction<V>) => R | PromiseLike<R>,
    options?: KvTransactOptions,
  ): Promise<R>;
  /** Requeues the job for another delivery. */
  nack(options?: NackOptions): Promise<boolean>;
  /** Extends the claim, so that it expires `ackWithinMs` from now. */
  extend(options?: ApplyOptions): Promise<boolean>;
}

/** A job as a handler of `work` gets it. */
export interface RunningJob<T> extends Job<T> {
  /**
   * Aborts when the job is cancelled, removed or out of time, when its claim may be lost, and at a shutdown's timeout.
   * If a handler has taken the signal and returns after the abort, the job runs again, unless the handler has called `ack`.
   */
  readonly signal: AbortSignal;
}

export interface WorkOptions<T = JsonValue> {
  /** The most handlers that run at once. Default 1. */
  readonly concurrency?: number;
  /**
   * Gets what a handler throws, with its job, and lasting errors of the cluster. The worker continues. Default: a
   * process warning.
   */
  readonly onError?: (error: unknown, job?: RunningJob<T>) => void;
  /** Its abort stops the worker, as `stop()` does. If it has aborted already, the worker takes no job. */
  readonly signal?: AbortSignal | undefined;
}

export interface WorkerSettings {
  readonly paused: boolean;
  readonly concurrency: number;
}

export interface WorkerInfo extends WorkerSettings {
  readonly id: string;
  /** The worker's host and process id. */
  readonly process: string;
}

export interface QueueWorker extends WorkerSettings, AsyncDisposable {
  /** This worker starts no job until `resume`. Its running jobs continue. */
  pause(): void;
  resume(): void;
  /** Changes how many handlers run at once. Lowering the number does not interrupt running jobs. */
  setConcurrency(concurrency: number): void;
  /**
   * Takes no more jobs, and waits until the running ones are acknowledged. After `timeoutMs` (default 30 000) it aborts
   * their signals, stops extending their claims, and resolves. If a handler of this worker awaits the call, it waits
   * only for the other handlers, and the stop continues in the background.
   */
  stop(options?: { readonly timeoutMs?: number }): Promise<void>;
}

export type JobState = 'waiting' | 'delayed' | 'active' | 'dead';

export type QueueCounts = Readonly<Record<JobState | 'completed', number>>;

/** Limits for all workers together. Null is no limit. */
export interface QueueLimits {
  /** The most jobs that are active at once. */
  readonly concurrency: number | null;
  /** At most `limit` deliveries begin in any `windowMs`. */
  readonly rate: { readonly limit: number; readonly windowMs: number } | null;
}

export interface QueueOrdering {
  /** Lets the later jobs of a group overtake its dead letters, also those that hold it up now. Default false. */
  readonly skipDeadLetters: boolean;
}

/**
 * Which finished jobs are kept. A limit that is left out does not apply, and the oldest jobs are deleted first. A job
 * beyond `maxCount` leaves its custom id behind, for `maxAgeMs` or else `keepResultsMs`.
 */
export interface QueueRetention {
  /** Null keeps the last 10,000 completed jobs, each for `keepResultsMs`. */
  readonly completed: { readonly maxAgeMs?: number; readonly maxCount?: number } | null;
  /** Null keeps all dead letters. One that holds up its group is always kept, and is not counted. */
  readonly dead: { readonly maxAgeMs?: number; readonly maxCount?: number } | null;
}

export interface QueueStatus extends QueueCounts {
  readonly name: string;
  readonly paused: boolean;
  readonly limits: QueueLimits;
  readonly retention: QueueRetention;
  /** How many results a full map has evicted before the end of their retention, and how many custom ids before the map's version 9. Absent if none. */
  readonly evicted?: { readonly results: number; readonly ids: number };
  /** The number of its schedules. */
  readonly schedules: number;
  /**
   * The number of workers that wait for a job, or are between two jobs. A dead worker counts for up to its
   * `ackWithinMs`.
   */
  readonly idleWorkers: number;
  /** The workers of `work` that are paused. Absent if there are none, and from a member of 0.14.0. */
  readonly pausedWorkers?: number;
  /** The waiting and delayed jobs that are held up by a dead letter of their group. Absent if there are none. */
  readonly heldJobs?: number;
  /** Present if `setOrdering` has turned that on. */
  readonly skipsDeadLetters?: true;
  /** The deliveries that have failed or stalled so far, of all jobs. */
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
  /** How many of its runs a graceful stop or a lost claim has interrupted. Absent if none. */
  readonly stops?: number;
  /** The number of expired claims, plus the worker stops that exceeded the job's allowance of stops. */
  readonly stalls?: number;
  readonly maxStalls?: number;
  readonly runTimeoutMs?: number;
  readonly progress?: JsonValue;
  readonly schedule?: ScheduleTick;
  readonly priority: number;
  readonly pushedAt: number;
  readonly attempts?: number;
  readonly group?: string;
  readonly dedupeKey?: string;
  /** Only from `get`, for a waiting job: the id of the job of its group that must end first. */
  readonly blockedBy?: string;
  /** Only for a dead letter that holds up its group: how many jobs wait behind it. */
  readonly heldJobs?: number;
  /** The last error, and when it happened. */
  readonly error?: string;
  readonly failedAt?: number;
  /** The host and process that has an active job. */
  readonly worker?: string;
  /** When a delayed job is expected to be due. */
  readonly dueAt?: number;
}

/** The record of a completed job. Those in old data have no `value`, `attempt` and `finishedAt`. */
export interface CompletedJob<T = JsonValue> {
  readonly id: string;
  readonly state: 'completed';
  /** The job's value. Absent if it is larger than 1 KiB. */
  readonly value?: T;
  readonly result?: unknown;
  /** Why the result was not kept. */
  readonly dropped?: string;
  readonly attempt?: number;
  readonly pushedAt: number;
  readonly finishedAt?: number;
}

export interface JobPage<J> {
  readonly jobs: readonly J[];
  readonly next: string | null;
}

/** `failed` and `stalled` are followed by the job's new state. `revision` is the log index of the change. */
export type QueueEvent = { readonly id: string; readonly revision: number } & (
  | { readonly type: 'waiting' | 'cancelled' | 'removed' }
  | { readonly type: 'delayed'; readonly dueAt: number }
  | { readonly type: 'active'; readonly attempt: number }
  | { readonly type: 'progress'; readonly progress: JsonValue }
  | { readonly type: 'failed' | 'stalled' | 'dead'; readonly error: string }
  | { readonly type: 'completed'; readonly result: unknown }
);

export interface QueueEventsOptions extends Pick<WaitOptions, 'signal'> {
  /** The first revision, inclusive. Default: the first change after the call. */
  readonly from?: number | undefined;
}

/** The schedule that has pushed a job, and the date of the tick for which it was pushed. */
export interface ScheduleTick {
  readonly id: string;
  readonly tick: number;
}

export interface ScheduleOptions extends Omit<JobOptions, 'id' | 'runAt' | 'delayMs'>, ApplyOptions {
  /** An IANA name. Default UTC. */
  readonly timeZone?: string | undefined;
}

export interface JobSchedule<T = JsonValue> extends Omit<JobOptions, 'id' | 'runAt' | 'delayMs'> {
  readonly id: string;
  readonly expression: string;
  readonly timeZone: string;
  readonly value: T;
  /** The date of the next tick, in milliseconds since 1970. It is in the past while the map has no room for the job. */
  readonly nextTick: number;
}

export interface SchedulePage<T> {
  readonly schedules: readonly JobSchedule<T>[];
  readonly next: string | null;
}

export interface ListOptions extends ReadOptions {
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
  /** From 1 to 1,000. Default 100. A page also ends where its values exceed 2 MiB. */
  readonly limit?: number;
}

export interface JobListOptions extends ListOptions {
  /**
   * Begins with the job that has ended last. Only for `dead` and `completed`. Default false. A page's `next` is valid
   * only for the same order.
   */
  readonly newestFirst?: boolean;
}

export interface PushManyOptions<V> extends Omit<JobOptions, 'dedupeKey' | 'id'>, ApplyOptions {
  /** Gives further options for each job. */
  readonly each?: (value: V, index: number) => JobOptions;
}

export interface Queue<T> {
  /** Adds a job, once, and returns its id. */
  push<Given = T>(value: KvInput<T, Given>, options?: JobOptions & ApplyOptions): Promise<string>;
  /**
   * Adds jobs in order, and returns their ids. Up to 1,000 jobs of 512 KiB in all are added atomically, and more in
   * several such writes. If a later write fails, `details.ids` of the error has the ids of the jobs before it, and
   * `details.added` counts those that were not duplicates.
   */
  pushMany<Given = T>(
    values: readonly KvInput<T, Given>[],
    options?: PushManyOptions<KvInput<T, Given>>,
  ): Promise<string[]>;
  /** A step for `kv.txn` or `job.ack({ then })` that adds a job. */
  pushStep<Given = T>(value: KvInput<T, Given>, options?: JobOptions): KvPushStep<never>;
  /** Runs `handler` for each job. Returning acknowledges the job and stores the result; throwing uses up an attempt. */
  work(handler: (job: RunningJob<T>) => unknown, options?: WorkOptions<T>): QueueWorker;
  /** Waits for the next job: the oldest of the highest priority that is due. */
  take(options?: WaitOptions): Promise<Job<T>>;
  /** Takes one job after another, until the node is stopped gracefully. That stop waits for the body of the loop. */
  jobs(options?: Pick<WaitOptions, 'signal'>): AsyncGenerator<Job<T>, void>;
  /**
   * Waits until a job is acknowledged, and gives its result. Throws `RAFT_JOB_FAILED` if it is dead, removed or
   * unknown.
   */
  finished<R = JsonValue | undefined>(id: string, options?: WaitOptions): Promise<R>;
  /** The number of jobs that are waiting, delayed or active. */
  size(options?: ReadOptions): Promise<number>;
  counts(options?: ReadOptions): Promise<QueueCounts>;
  status(options?: ReadOptions): Promise<QueueStatus>;
  /** One page of the records of completed jobs, the oldest first. */
  list(state: 'completed', options?: JobListOptions): Promise<JobPage<CompletedJob<T>>>;
  /**
   * One page of the jobs in a state: waiting and delayed ones by their due time, the others in the order of pushing.
   */
  list(state: JobState, options?: JobListOptions): Promise<JobPage<JobInfo<T>>>;
  /** The job, or its record once it has completed. */
  get(
    id: string,
    options: ReadOptions & { readonly includeCompleted: true },
  ): Promise<JobInfo<T> | CompletedJob<T> | null>;
  /** Null if the job is finished, or never existed. */
  get(id: string, options?: ReadOptions): Promise<JobInfo<T> | null>;
  /**
   * Resets a dead job's attempts and requeues it, or makes a delayed job due. Returns false in other states, and for a
   * dead job whose `dedupeKey` is in use, unless it holds up its group.
   */
  retry(id: string, options?: ApplyOptions): Promise<boolean>;
  /** Retries the dead jobs, in several writes if they are many, and returns their number. */
  retryAll(options?: ApplyOptions): Promise<number>;
  /** Ends a job that is waiting, delayed or active, and aborts the signal of its handler. False for any other. */
  cancel(id: string, options?: ApplyOptions): Promise<boolean>;
  /** Like `cancel`, and also for a dead letter, and for a finished job's custom id, which is then free. */
  remove(id: string, options?: ApplyOptions): Promise<boolean>;
  /** Removes the jobs in a state, in several writes if they are many, and returns their number. */
  removeAll(state: JobState | 'completed', options?: ApplyOptions): Promise<number>;
  /** No job is delivered until `resume`. Active jobs finish, and jobs can be pushed. */
  pause(options?: ApplyOptions): Promise<void>;
  resume(options?: ApplyOptions): Promise<void>;
  /** Yields the jobs' events in order, whichever process causes them. Ends when the node is stopped gracefully. */
  events(options?: QueueEventsOptions): AsyncGenerator<QueueEvent, void>;
  /** Stores or replaces a schedule. The cluster pushes `value` at each tick of the cron expression. */
  schedule<Given = T>(
    id: string,
    expression: string,
    value: KvInput<T, Given>,
    options?: ScheduleOptions,
  ): Promise<void>;
  /** Returns whether the schedule existed. The jobs that it has pushed stay. */
  unschedule(id: string, options?: ApplyOptions): Promise<boolean>;
  getSchedule(id: string, options?: ReadOptions): Promise<JobSchedule<T> | null>;
  /** One page of the schedules, by id. */
  schedules(options?: ListOptions): Promise<SchedulePage<T>>;
  /** The workers of `work` in all processes. */
  workers(options?: ReadOptions): Promise<WorkerInfo[]>;
  /** Asks one of `workers()` to change its settings. Returns false if it has stopped. */
  configureWorker(id: string, settings: Partial<WorkerSettings>, options?: WaitOptions): Promise<boolean>;
  /** Changes the given rules, also for the jobs that have finished already. */
  setRetention(retention: Partial<QueueRetention>, options?: ApplyOptions): Promise<void>;
  /** Changes what a dead letter does to its group, for all workers. */
  setOrdering(ordering: QueueOrdering, options?: ApplyOptions): Promise<void>;
  /** Changes the given limits, and leaves the other as it is. */
  setLimits(limits: Partial<QueueLimits>, options?: ApplyOptions): Promise<void>;
}
