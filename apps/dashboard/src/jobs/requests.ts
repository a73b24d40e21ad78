import type { JobInfo, JobState } from '@raft/coordination';
import { qualifiedName, recipePrefix } from '@raft/kv/internal';
import { post } from '../api.js';
import { useQuery } from '../data/map.js';
import type { Keys } from '../data/permissions.js';
import type { Polled } from '../use-poll.js';

export type State = JobState | 'completed';

/** A job, or the record of a completed one. */
export interface Job extends Partial<Omit<JobInfo<unknown>, 'state'>> {
  readonly id: string;
  readonly state: State;
  readonly value: unknown;
  readonly pushedAt: number;
  readonly encoding?: 'base64';
  readonly finishedAt?: number;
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
export function useQueues<T>(query: { readonly read: string } & Record<string, unknown>): Polled<T> {
  const hasAges = ['queues', 'status', 'activity'].includes(query.read);
  return useQuery<T>({ type: 'queue', ...query }, 0, () => (hasAges ? { now: Date.now() } : {}));
}

interface Outcome {
  readonly ok?: boolean;
  readonly count?: number;
  readonly left?: number;
  readonly next?: string;
}

export async function transact<R>(txn: object): Promise<{ readonly ok: boolean; readonly results: readonly R[] }> {
  return (await post<{ value: { ok: boolean; results: R[] } }>('apply', { command: { type: 'txn', ...txn } })).value;
}

export async function act(queue: QueueRef, action: object): Promise<Outcome> {
  return (await transact<Outcome>({ then: [{ type: 'queue', ...queue, ...action }] })).results[0]!;
}

/** One command changes a bounded number of jobs. This repeats it for those that were there at the start, and returns their number. */
export async function actOnAll(queue: QueueRef, action: object): Promise<number> {
  let done = 0;
  let total = Infinity;
  for (let after: string | undefined; done < total;) {
    const { count = 0, left = 0, next } = await act(queue, { ...action, after });
    done += count;
    after = next;
    if (count > 0) total = Math.min(total, done + left);
    else if (next === undefined) break;
  }
  return done;
}

/** Sends a step with a value. The text is not parsed here, which would round large numbers before the node could reject them. */
export async function sendWithValue<R>(fields: object, json: string): Promise<R> {
  const step = `${JSON.stringify(fields).slice(0, -1)},"value":${json}}`;
  const body = `{"command":{"type":"txn","then":[${step}]}}`;
  return (await post<{ value: { results: R[] } }>('apply', body)).value.results[0]!;
}
