/**
 * All state of a queue is ordinary keys under its `queuePrefix`. A job's value is in one of four directories:
 *
 *     jobs/ID      waiting or active. Workers of application version 2 see only these, and claim them with plain
 *                  transactions.
 *     grouped/ID   the same, for a job with a group
 *     delayed/ID   until it is due
 *     dead/ID      after its last attempt
 *
 *     meta/ID      its options and failures; absent if it has none
 *     attempts/ID  the number of its deliveries
 *     claims/ID    who has it, with a lease. Workers of version 2 write a string, and `false` to delay the next
 *                  delivery.
 *     progress/ID  what its handler has last reported
 *     results/ID   the record of a completed job, or `ID-id` once its result is evicted. `ID-completed` and `ID-dead`
 *                  keep the custom id of a job that a retention's count has deleted. The other keys there are
 *                  short-lived notices:
 *                    ID-ended  the outcome of a job that leaves no record
 *                    abort-ID  tells the worker that an active job is gone
 *                    removed   tells clients of version 3 that some job was removed
 *     workers/W    a worker of `work`, with its settings. Only clients read it.
 *     schedules/S, schedule-values/S   a schedule, and the value of its jobs
 *     retention    for how long completed and dead jobs are kept, and how many were evicted earlier
 *     keep         the longest `keepResultsMs` of the recent pushers, with a lease
 *     ordering     whether groups skip their dead letters. Clients write it, so they can do so during an upgrade.
 *     waiters/W    an idle worker. It is woken by a change of that key.
 *     settings     pause and limits
 *     window       the recent claims, while there is a rate limit
 *     failures     the number of failed attempts
 *
 * ID is a sequence number. An id that `push` was given is a field of these values.
 */
import { kindPrefix, namespaceLength, recipePrefix } from '../layout.js';
import type { InNamespace } from './types.js';

export const queuesPrefix = kindPrefix('queue');

/** The directories that can hold a job's value. If hand-edited keys put a job into several, the first one counts. */
export const valueFolders = ['jobs', 'grouped', 'delayed', 'dead'] as const;
export type ValueFolder = (typeof valueFolders)[number];

export const jobFolders: readonly string[] = [...valueFolders, 'meta', 'attempts', 'claims', 'progress'];

export const idSuffix = '-id';
/** Whether a key under `results/` holds a completed job's record. */
export const isRecordName = (name: string): boolean => /^\d{16}(?:-id)?$/.test(name);

export type FinishedState = 'completed' | 'dead';
/** For a key under `results/` that keeps only a custom id, the state in which its job has ended. */
export const keptIdStateOf = (name: string): FinishedState | undefined =>
  /^\d{16}-(completed|dead)$/.exec(name)?.[1] as FinishedState | undefined;

/** @internal */
export const keepWishKey = 'keep';
/** @internal */
export const orderingKey = 'ordering';

export const abortPrefix = 'abort-';
export const removalMarker = 'removed';
/**
 * How long the notices of a removed job are kept, including `removalMarker`. The results of logged commands depend on
 * this number, so it must never change.
 */
export const removalKeptMs = 60_000;

export function queuePrefix({ queue, namespace = '' }: InNamespace & { readonly queue: string }): string {
  return namespace + recipePrefix('queue', queue);
}

/**
 * The parts of a queue's key, in any namespace; undefined for any other key. `name` is empty for `settings` and the
 * like.
 */
export function queueKeyOf(
  key: string,
): { readonly prefix: string; readonly folder: string; readonly name: string } | undefined {
  const at = namespaceLength(key);
  if (at < 0 || !key.startsWith(queuesPrefix, at)) return undefined;
  const [queue, folder = '', name = ''] = key.slice(at + queuesPrefix.length).split('/');
  return { prefix: `${key.slice(0, at)}${queuesPrefix}${queue}/`, folder, name };
}

/**
 * Whether the key is a worker's claim on a job, or the key of an idle worker. Workers of application version 2 write
 * their claims with a plain `ttlMs`, so only the key's name shows that it needs a lease of the kind `claim`.
 */
export function isClaimKey(key: string): boolean {
  const folder = queueKeyOf(key)?.folder;
  return folder === 'claims' || folder === 'waiters';
}

/** Pads a non-negative safe integer, so that string order equals numeric order. */
export const sortable = (number: number): string => String(number).padStart(16, '0');
