import type { JobInfo, JobState } from '@raft/coordination';
import { post } from '../api.js';
import { useQuery } from '../data/map.js';
import type { Polled } from '../use-poll.js';

export type Job = JobInfo<unknown> & { readonly encoding?: 'base64' };

export const states: readonly JobState[] = ['waiting', 'delayed', 'active', 'dead'];

export const queueLink = (name: string, state = ''): string => `#/queues/${encodeURIComponent(name)}/${state}`;

/** Repeats a query about queues. Ages are counted up to the time of each request. */
export function useQueues<T>(query: { readonly read: string } & Record<string, unknown>, revision: number): Polled<T> {
  const hasAges = query.read === 'queues' || query.read === 'status';
  return useQuery<T>({ type: 'queue', ...query }, revision, () => (hasAges ? { now: Date.now() } : {}));
}

interface Outcome {
  readonly ok?: boolean;
  readonly count?: number;
  readonly left?: number;
}

export async function transact<R>(txn: object): Promise<{ readonly ok: boolean; readonly results: readonly R[] }> {
  return (await post<{ value: { ok: boolean; results: R[] } }>('apply', { command: { type: 'txn', ...txn } })).value;
}

export async function act(queue: string, action: object): Promise<Outcome> {
  return (await transact<Outcome>({ then: [{ type: 'queue', queue, ...action }] })).results[0]!;
}

/** One command changes a bounded number of jobs. This repeats it for those that were there at the start, and returns their number. */
export async function actOnAll(queue: string, action: object): Promise<number> {
  let [done, total] = [0, Infinity];
  while (done < total) {
    const { count = 0, left = 0 } = await act(queue, action);
    done += count;
    total = count === 0 ? done : Math.min(total, done + left);
  }
  return done;
}

/** The text is not parsed here, which would round large numbers before the node could reject them. Returns the job's id. */
export async function push(queue: string, json: string, options: object): Promise<string> {
  const step = `${JSON.stringify({ type: 'push', queue, ...options }).slice(0, -1)},"value":${json}}`;
  const body = `{"command":{"type":"txn","then":[${step}]}}`;
  return (await post<{ value: { results: { id: string }[] } }>('apply', body)).value.results[0]!.id;
}
