import type { JobInfo, JobState } from '@raft/coordination';
import { qualifiedName, recipePrefix } from '@raft/kv/internal';
import { type Shown, useQuery } from '../data/map.js';
import type { Keys } from '../data/permissions.js';

export type State = JobState | 'completed';

/** A job, or the record of a completed one. */
export interface Job extends Partial<Omit<JobInfo<unknown>, 'state'>> {
  readonly id: string;
  readonly state: State;
  readonly value: unknown;
  readonly pushedAt: number;
  readonly encoding?: 'base64';
  readonly finishedAt?: number;
  /** Only in the job's own dialog. */
  readonly backoff?: unknown;
  /** As text. */
  readonly result?: string | undefined;
}

/** The fields with which a request names a queue. */
export interface QueueRef {
  readonly queue: string;
  readonly namespace: string;
}

export const states: readonly State[] = ['waiting', 'delayed', 'active', 'dead', 'completed'];

export const prefixOf = ({ queue, namespace }: QueueRef): string => namespace + recipePrefix('queue', queue);
export const keysOf = (queue: QueueRef): Keys => ({ prefix: prefixOf(queue) });
export const nameOf = (queue: QueueRef): string => qualifiedName(prefixOf(queue));

export const queueLink = ({ queue, namespace }: QueueRef, state = ''): string =>
  `#/queues/${[queue, state, namespace].map(encodeURIComponent).join('/')}`;

export function resultText(record: unknown): string | undefined {
  const { value, bytes, dropped } = Object(record);
  if (dropped !== undefined) return `not kept: ${dropped}`;
  return bytes === undefined ? JSON.stringify(value) : `base64 ${bytes}`;
}

/** The map lists a completed job with its whole record as the value. */
export function completedOf({ id: sequence, pushedAt, value: record }: Job): Job {
  const { id = sequence, job, jobBytes, attempt, finishedAt } = Object(record);
  const value = jobBytes === undefined ? { value: job } : { value: jobBytes, encoding: 'base64' as const };
  return { id, state: 'completed', pushedAt, attempt, finishedAt, result: resultText(record), ...value };
}

/** Repeats a query about queues. Ages are counted up to the time of each request. */
export function useQueues<T>(query: { readonly read: string } & Record<string, unknown>): Shown<T> {
  const hasAges = ['queues', 'status', 'activity'].includes(query.read);
  return useQuery<T>({ type: 'queue', ...query }, 0, () => (hasAges ? { now: Date.now() } : {}));
}

export const stepOf = (queue: QueueRef, action: object): object => ({ type: 'queue', ...queue, ...action });
