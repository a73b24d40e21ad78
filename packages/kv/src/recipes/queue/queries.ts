import type { Guard } from '../../access/guard.js';
import { keyAfter } from '../../store/key-range.js';
import type { KvRecord } from '../../store/record.js';
import type { ReadableStore } from '../../store/store.js';
import { recipeName } from '../layout.js';
import type { Job } from './job-index.js';
import { queuePrefix, queuesPrefix } from './layout.js';
import { QueueIndex } from './queue-index.js';
import type { Queues } from './queues.js';
import { countOf, workerOf } from './records.js';
import type { InNamespace, KvJobInfo, KvJobTrace, KvQueueQuery, KvQueueStatus } from './types.js';
import { withValue } from './values.js';

interface QueriedMap {
  readonly store: ReadableStore;
  readonly queues: Pick<Queues, 'byPrefix' | 'dates'>;
}

const queuesPerPage = 1_000;
/** A page of jobs ends after the one with which it exceeds this size. */
const bytesPerPage = 2 * 1024 * 1024;

/** Each answer is bounded, and is made in one slice, because the indexes have no immutable views. */
export function answerQueue(map: QueriedMap, query: KvQueueQuery & InNamespace, guard: Guard | undefined): unknown {
  const named = (asked: InNamespace & { readonly queue: string }): QueueIndex => {
    const prefix = queuePrefix(asked);
    guard?.prefix('read', prefix);
    return map.queues.byPrefix.get(prefix) ?? new QueueIndex(prefix);
  };
  switch (query.read) {
    case 'version':
      return map.store.level;
    case 'time':
      return map.store.level < 4 ? null : map.store.clock.at(map.store.clock.clusterTime);
    case 'queues': {
      const prefix = (query.namespace ?? '') + queuesPrefix;
      guard?.prefix('read', prefix);
      return statusPage(map, prefix, query.now, query.after);
    }
    case 'status':
      return statusOf(map, named(query), query.now);
    case 'jobs':
      return jobPage(map, named(query), query);
    case 'trace':
      return traceOf(map, named(query), query.id);
    case 'job': {
      const queue = named(query);
      const job = queue.jobs.get(query.id);
      return job?.state === undefined ? null : infoOf(map, queue, job);
    }
  }
}

export function statusOf({ queues }: QueriedMap, queue: QueueIndex, now: number): KvQueueStatus {
  const { waiting, delayed, active, dead } = queue.jobs.byState;
  const { paused, concurrency, rate } = queue.settings;
  const oldest = waiting.first()?.[1];
  const since = oldest && queues.dates.dateOf(oldest.meta.since ?? Number(oldest.id));
  return {
    name: recipeName(queue.prefix),
    waiting: waiting.size,
    delayed: delayed.size,
    active: active.size,
    dead: dead.size,
    paused,
    limits: { concurrency, rate: rate && { ...rate } },
    idleWorkers: queue.asleep.size,
    failures: queue.failures,
    oldestAgeMs: Math.max(0, Math.round(now - (since ?? now))),
  };
}

function statusPage(
  map: QueriedMap,
  all: string,
  now: number,
  after = '',
): { queues: KvQueueStatus[]; next: string | null } {
  const queues: KvQueueStatus[] = [];
  for (const [prefix, queue] of map.queues.byPrefix.entries(after < all ? all : keyAfter(after))) {
    if (!prefix.startsWith(all)) break;
    if (queues.push(statusOf(map, queue, now)) === queuesPerPage) return { queues, next: prefix };
  }
  return { queues, next: null };
}

function jobPage(
  map: QueriedMap,
  queue: QueueIndex,
  { state, limit, after = '' }: KvQueueQuery & { readonly read: 'jobs' },
): { jobs: KvJobInfo[]; next: string | null } {
  const jobs: KvJobInfo[] = [];
  let [bytes, last] = [0, ''];
  for (const [key, job] of queue.jobs.byState[state].entries(keyAfter(after))) {
    if (jobs.length === limit || bytes > bytesPerPage) return { jobs, next: last };
    jobs.push(infoOf(map, queue, job));
    bytes += recordOf(map, queue, job.folder!, job)!.bytes + (job.meta.error?.length ?? 0);
    last = key;
  }
  return { jobs, next: null };
}

function recordOf({ store }: QueriedMap, { prefix }: QueueIndex, folder: string, { id }: Job): KvRecord | undefined {
  return store.tree.peek().get(`${prefix}${folder}/${id}`);
}

function infoOf(map: QueriedMap, queue: QueueIndex, job: Job): KvJobInfo {
  const { id, meta } = job;
  const { failures = 0, priority = 0, attempts, group, dedupeKey, error, dueAt, failedAt } = meta;
  const worker = workerOf(recordOf(map, queue, 'claims', job));
  const optional = Object.entries({ attempts, group, dedupeKey, error, worker, dueAt, failedAt });
  const fields = {
    id,
    state: job.state!,
    attempt: countOf(recordOf(map, queue, 'attempts', job)),
    failures,
    priority,
    pushedAt: map.queues.dates.dateOf(Number(id)) ?? 0,
    ...Object.fromEntries(optional.filter(([, value]) => value !== undefined)),
  };
  return withValue(fields, recordOf(map, queue, job.folder!, job)!);
}

function traceOf(map: QueriedMap, queue: QueueIndex, id: string): KvJobTrace {
  const job = queue.jobs.get(id);
  if (job?.folder !== undefined) {
    return { key: `${queue.prefix}${job.folder}/${id}`, isDead: job.state === 'dead', error: job.meta.error };
  }
  const pushedAt = map.queues.dates.dateOf(Number(id));
  return pushedAt !== undefined && queue.results.size === 0 && Number(id) <= map.store.sequence ? { pushedAt } : {};
}
