/** What `@raft/coordination` and the map exchange about queues. All of it is JSON, and needs application version 3. */
import type { JsonValue } from '../../json.js';

/** The delay before the next attempt: `delayMs` after the first failure, and `factor` times the previous delay after each other. */
export interface KvBackoff {
  readonly delayMs: number;
  /** From 1, which keeps the delay constant, to 100. Default 2. */
  readonly factor?: number | undefined;
  /** Default: an hour, or `delayMs` if that is more. */
  readonly maxDelayMs?: number | undefined;
  /** Shortens each delay by up to this share, from 0 to 1, so that jobs that failed together are spread out. Default 0. */
  readonly jitter?: number | undefined;
}

export interface InNamespace {
  /** The whole prefix of the queue's namespace. Default: that of the client. */
  readonly namespace?: string | undefined;
}

/** A step of a transaction that adds a job to a queue. Make it with `pushStep` of a queue from `@raft/coordination`. */
export interface KvPushStep<V = JsonValue> extends InNamespace {
  readonly type: 'push';
  readonly queue: string;
  readonly value: V;
  readonly delayMs?: number | undefined;
  readonly priority?: number | undefined;
  readonly dedupeKey?: string | undefined;
  readonly group?: string | undefined;
  readonly attempts?: number | undefined;
  readonly backoff?: KvBackoff | undefined;
}

/** @internal */
export type KvJobState = 'waiting' | 'delayed' | 'active' | 'dead';

/** @internal */
export interface KvQueueLimits {
  readonly concurrency: number | null;
  readonly rate: { readonly limit: number; readonly windowMs: number } | null;
}

/** One delivery of a job. The token is the version of its `attempts/` key, which a restore never gives out again. */
export interface Delivery {
  readonly id: string;
  readonly token: number;
}

/**
 * What workers and operators do to a queue.
 * @internal
 */
export type KvQueueAction =
  /** Claims up to `count` jobs under one lease. `waiter` then waits for the rest; without one, the result names a new one. */
  | {
      readonly action: 'claim';
      readonly count: number;
      readonly ttlMs: number;
      readonly worker: string;
      readonly waiter?: string | undefined;
    }
  /** Makes `waiter` wait for `count` jobs, or with 0 ends its wait. */
  | { readonly action: 'wait'; readonly waiter: string; readonly count: number }
  /** With `keepMs`, the result is kept: `value`, or why there is none. */
  | (Delivery & {
      readonly action: 'ack';
      readonly keepMs?: number | undefined;
      readonly value?: unknown;
      readonly dropped?: string | undefined;
    })
  /** `fail` uses up an attempt, `nack` does if the job has a number of attempts, and `release` never does. */
  | (Delivery & {
      readonly action: 'fail' | 'nack' | 'release';
      readonly delayMs?: number | undefined;
      readonly error?: string | undefined;
    })
  | (Delivery & { readonly action: 'extend'; readonly ttlMs: number })
  | { readonly action: 'retry' | 'remove'; readonly id: string }
  /** Each takes a bounded number of jobs. */
  | { readonly action: 'retryAll' }
  | { readonly action: 'removeAll'; readonly state: KvJobState }
  | ({ readonly action: 'configure'; readonly paused?: boolean } & Partial<KvQueueLimits>);

export type QueueStep = { readonly type: 'queue'; readonly queue: string } & InNamespace & KvQueueAction;

/** Holds if the delivery can be acknowledged. */
export interface DeliveryCondition extends Delivery, InNamespace {
  readonly queue: string;
}

/** @internal */
export interface KvClaimedJob<V = unknown> {
  readonly id: string;
  readonly value: V;
  readonly attempt: number;
  readonly group?: string;
}

/**
 * Fields that do not apply to an action are absent.
 * @internal
 */
export interface KvQueueResult {
  /** The delivery was valid, or the job was found. */
  readonly ok?: boolean;
  readonly jobs?: readonly KvClaimedJob[];
  readonly lease?: string;
  readonly waiter?: string;
  /** The waiter was woken at once. */
  readonly woken?: boolean;
  readonly count?: number;
  /** The jobs that are left in the state. */
  readonly left?: number;
}

/** @internal */
export interface KvQueueStatus extends Readonly<Record<KvJobState, number>> {
  readonly name: string;
  readonly paused: boolean;
  readonly limits: KvQueueLimits;
  readonly idleWorkers: number;
  readonly failures: number;
  readonly oldestAgeMs: number;
}

/** @internal */
export interface KvJobInfo<V = unknown> {
  readonly id: string;
  readonly state: KvJobState;
  readonly value: V;
  readonly attempt: number;
  readonly failures: number;
  readonly priority: number;
  readonly pushedAt: number;
  readonly attempts?: number;
  readonly group?: string;
  readonly dedupeKey?: string;
  readonly error?: string;
  readonly worker?: string;
  readonly dueAt?: number;
  readonly failedAt?: number;
}

/**
 * Where a job is, without its value.
 * @internal
 */
export interface KvJobTrace {
  /** The key of its value; absent if the queue does not have the job. */
  readonly key?: string;
  readonly isDead?: boolean;
  readonly error?: string | undefined;
  /** For a job that has left no trace, in a queue that has no results: when its id was given out. */
  readonly pushedAt?: number;
}

/**
 * `now` is the caller's date, from which ages are computed.
 * @internal
 */
export type KvQueueQuery =
  | { readonly read: 'version' }
  /** The elapsed time at the last entry, on which due times are based. Null below application version 4. */
  | { readonly read: 'time' }
  | { readonly read: 'queues'; readonly now: number; readonly after?: string | undefined }
  | { readonly read: 'status'; readonly queue: string; readonly now: number }
  | { readonly read: 'job' | 'trace'; readonly queue: string; readonly id: string }
  | {
      readonly read: 'jobs';
      readonly queue: string;
      readonly state: KvJobState;
      readonly limit: number;
      readonly after?: string | undefined;
    };
