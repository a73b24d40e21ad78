/** What `@raft/coordination` and the map exchange about queues, as JSON. `version.ts` says what needs which version. */
import type { JsonValue } from '../../json.js';
import type { CronFields } from '../cron-types.js';
import type { RecipeKind } from '../types.js';

/**
 * The delay before the next attempt: `delayMs` after the first failure, and `factor` times the previous delay after
 * each other.
 */
export interface KvBackoff {
  readonly delayMs: number;
  /** From 1, which keeps the delay constant, to 100. Default 2. */
  readonly factor?: number | undefined;
  /** Default: an hour, or `delayMs` if that is more. */
  readonly maxDelayMs?: number | undefined;
  /**
   * Shortens each delay by up to this share, from 0 to 1, so that jobs that failed together are spread out. Default 0.
   */
  readonly jitter?: number | undefined;
}

/** The application version by which the indexes read the keys. */
export interface Versioned {
  readonly version: number;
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
  readonly id?: string | undefined;
  readonly runAt?: number | undefined;
  readonly runTimeoutMs?: number | undefined;
  readonly maxStalls?: number | undefined;
  /** A W3C `traceparent`. */
  readonly trace?: string | undefined;
}

/**
 * From application version 5, a push step with `isIndependent: true` succeeds or fails as if it were a command of its
 * own. If the quota rejects it, the transaction continues, and the step's result has the `rejection`.
 */
export type PushResult =
  { readonly id: string; readonly duplicate: boolean } | { readonly rejection: { readonly problem: string } };

export type KvJobOptions = Omit<KvPushStep, 'type' | 'queue' | 'namespace' | 'value'>;

/**
 * A cron expression, parsed by the client. If members parsed it, differences in their parsers or time zone data would
 * make them diverge.
 */
export interface KvScheduleRule {
  readonly expression: string;
  readonly timeZone: string;
  readonly fields: CronFields;
  /**
   * The zone's offset from UTC, and then two numbers for each change of the clocks: the time since the previous change
   * (or since 1970), and the new offset. All are minutes.
   */
  readonly zone: readonly number[];
}

export interface KvRetentionRule {
  readonly maxAgeMs?: number | undefined;
  readonly maxCount?: number | undefined;
}

export interface KvRetention {
  readonly completed: KvRetentionRule | null;
  readonly dead: KvRetentionRule | null;
}

/** How many results and custom job ids a full map has evicted, although the queue's retention should have kept them. */
export interface KvEvictions {
  readonly results: number;
  readonly ids: number;
}

/** How the map notices that a waiting worker has died: by the `lease` of its process, or else after `idleMs`. */
export interface Liveness {
  readonly idleMs?: number | undefined;
  readonly lease?: string | undefined;
}

/** @internal */
export type KvJobState = 'waiting' | 'delayed' | 'active' | 'dead';

/** @internal */
export interface KvQueueLimits {
  readonly concurrency: number | null;
  readonly rate: { readonly limit: number; readonly windowMs: number } | null;
}

/**
 * Identifies one delivery of a job to a worker. `token` is the version of the job's `attempts/ID` key after the claim.
 * No later delivery gets the same token, even after a restore from a backup.
 */
export interface Delivery {
  readonly id: string;
  readonly token: number;
}

/**
 * What workers and operators do to a queue.
 * @internal
 */
export type KvQueueAction =
  /**
   * Claims up to `count` jobs under one lease, and registers `waiter` for the rest. Without `waiter`, a name is
   * generated.
   */
  | (Liveness & {
      readonly action: 'claim';
      readonly count: number;
      readonly ttlMs: number;
      readonly worker: string;
      readonly waiter?: string | undefined;
      /**
       * How the claim treats jobs that are suspected of crashing workers: `pass` skips them, and `one` takes at most
       * one. Application version 4 has two other modes: `stop` ends the claim before such a job, and `alone` takes only
       * that job if it is next. Default: take them like any other job.
       */
      readonly stalled?: 'pass' | 'one' | 'stop' | 'alone' | undefined;
    })
  /** Makes `waiter` wait for `count` jobs, or with 0 ends its wait. */
  | (Liveness & { readonly action: 'wait'; readonly waiter: string; readonly count: number })
  /**
   * `value` is the job's result, or `dropped` says why it has none. With a `keepMs` of 1, only callers that already
   * wait get it.
   */
  | (Delivery & {
      readonly action: 'ack';
      readonly keepMs?: number | undefined;
      readonly value?: unknown;
      readonly dropped?: string | undefined;
    })
  /**
   * Returns an unfinished job to the queue. `fail` uses up an attempt, `nack` does so only if the job was pushed with
   * `attempts`, and `release` does not. A `release` without `delayMs` means that the run was interrupted, as by a
   * shutdown.
   */
  | (Delivery & {
      readonly action: 'fail' | 'nack' | 'release';
      readonly delayMs?: number | undefined;
      readonly error?: string | undefined;
      /** Uses up all attempts. */
      readonly isFinal?: boolean | undefined;
      /** From application version 10: the run's transaction has timed out by conflicts, or while it waited for others. */
      readonly isContended?: true | undefined;
      /** The worker has begun to shut down soon after the run began. */
      readonly isEarly?: true | undefined;
      /** From application version 6, which ignores `isEarly`: the shutdown follows an uncaught exception. */
      readonly isCrash?: true | undefined;
    })
  /** Marks the worker as shutting down, so that the expiry of this claim is an interruption and not a stall. */
  | (Delivery & { readonly action: 'excuse'; readonly isEarly?: true | undefined; readonly isCrash?: true | undefined })
  | (Delivery & { readonly action: 'progress'; readonly value: unknown })
  | {
      readonly action: 'schedule';
      readonly id: string;
      readonly rule: KvScheduleRule;
      readonly job: KvJobOptions;
      readonly value: unknown;
    }
  | ({ readonly action: 'retain' } & Partial<KvRetention>)
  | (Delivery & { readonly action: 'extend'; readonly ttlMs: number })
  | { readonly action: 'retry' | 'remove' | 'cancel' | 'unschedule'; readonly id: string }
  /** `retryAll` and `removeAll` handle a bounded number of jobs per step, so the client repeats them. */
  | { readonly action: 'retryAll'; readonly after?: string | undefined }
  | { readonly action: 'removeAll'; readonly state: KvJobState | 'completed' }
  | ({ readonly action: 'configure'; readonly paused?: boolean } & Partial<KvQueueLimits>);

export type Action<Name> = KvQueueAction & { readonly action: Name };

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
  /** The custom id that was given to `push`, if any. Steps such as `ack` use the generated `id` instead. */
  readonly ownId?: string;
  readonly runTimeoutMs?: number;
  readonly trace?: string;
  /**
   * Set only if the job is suspected of crashing workers: how often it has stalled, but at least 1. In application
   * version 4, a single stall causes that suspicion.
   */
  readonly stalls?: number;
  readonly isLastAttempt?: true;
  readonly lastProgress?: JsonValue;
  readonly schedule?: { readonly id: string; readonly tick: number };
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
  /** The worker should claim again at once, instead of waiting to be woken. */
  readonly woken?: boolean;
  readonly count?: number;
  /** After `retryAll` or `removeAll`: how many jobs remain in the state that the step works on. */
  readonly left?: number;
  /** Where `retryAll` continues. */
  readonly next?: string;
  /**
   * The claim has stopped before a job that has stalled, and the worker was not registered to wait for further jobs.
   */
  readonly isStalledNext?: boolean;
  /** After the claim, the next job to deliver is suspected of crashing its worker. */
  readonly isSuspectNext?: boolean;
  readonly evicted?: KvEvictions;
  /** Why the map has not kept the result of an acknowledgement. */
  readonly dropped?: string;
  /** The cluster's application version. Only in the result of a claim, from version 4. */
  readonly version?: number;
}

/** @internal */
export interface KvQueueStatus extends Readonly<Record<KvJobState, number>> {
  readonly name: string;
  readonly paused: boolean;
  readonly limits: KvQueueLimits;
  readonly completed: number;
  readonly schedules: number;
  readonly retention: KvRetention;
  readonly evicted?: KvEvictions;
  readonly idleWorkers: number;
  readonly pausedWorkers?: number;
  readonly heldJobs?: number;
  readonly skipsDeadLetters?: true;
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
  readonly blockedBy?: string;
  readonly heldJobs?: number;
}

/**
 * Where a job is, without its value.
 * @internal
 */
export interface KvJobTrace {
  /** The key of its value; absent if the queue does not have the job. */
  readonly key?: string;
  /** From application version 4: the name prefix of the job's record or notice under `results/`. */
  readonly record?: string;
  readonly isDead?: boolean;
  readonly error?: string | undefined;
  /** Before version 4: the date of the job's id. Set only if the job is gone and the queue has no results. */
  readonly pushedAt?: number;
}

/**
 * `now` is the caller's date, from which ages are computed.
 * @internal
 */
export type KvQueueQuery =
  | { readonly read: 'version' }
  /**
   * The map's `ElapsedClock` time at the last entry. Jobs' due times use this clock. Null below application version 4.
   */
  | { readonly read: 'time' }
  /** The last sequence number that the map has issued. */
  | { readonly read: 'sequence' }
  /** The prefixes that the caller may read. */
  | { readonly read: 'prefixes' }
  /** The ranges of keys that the caller may write, as `[start, end]` in hexadecimal UTF-8. An `end` of null is open. */
  | { readonly read: 'writable' }
  /** For each key, the date at which its lease ends unless it is renewed; null if it has none, or the date is not known. */
  | { readonly read: 'expiries'; readonly keys: readonly string[] }
  /**
   * A page of the keys of one kind of recipe, such as all locks, including those in nested namespaces. Keys include
   * their namespace, and those that the caller may not read are left out.
   */
  | {
      readonly read: 'recipes';
      readonly kind: RecipeKind;
      readonly limit: number;
      readonly name?: string;
      /** Adds `requestedAt` to the keys of holders and waiters. */
      readonly dated?: boolean;
      readonly after?: string | undefined;
    }
  /** `nested` lists what the caller may read, also in nested namespaces, and gives each queue's whole `namespace`. */
  | { readonly read: 'queues'; readonly nested?: boolean; readonly now: number; readonly after?: string | undefined }
  | { readonly read: 'status'; readonly queue: string; readonly now: number }
  | { readonly read: 'job' | 'trace' | 'completed' | 'schedule'; readonly queue: string; readonly id: string }
  | { readonly read: 'schedules'; readonly queue: string; readonly limit: number; readonly after?: string | undefined }
  /** Like `jobs`, but beginning with the job that has ended last. */
  | {
      readonly read: 'newest';
      readonly queue: string;
      readonly state: 'dead' | 'completed';
      readonly limit: number;
      readonly after?: string | undefined;
    }
  /** How many jobs ended in each minute of the last hour. */
  | { readonly read: 'activity'; readonly queue: string; readonly now: number }
  | {
      readonly read: 'jobs';
      readonly queue: string;
      readonly state: KvJobState | 'completed';
      readonly limit: number;
      readonly after?: string | undefined;
    };
