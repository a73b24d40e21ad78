import type { Guard } from '../../access/guard.js';
import { keyAfter } from '../../store/key-range.js';
import type { KvRecord } from '../../store/record.js';
import type { ReadableStore } from '../../store/store.js';
import { since } from '../../versions.js';
import type { RecipeDirectories } from '../directories.js';
import { isContenderKey, namespaceLength, recipeName } from '../layout.js';
import { activityOf } from './activity.js';
import type { Job } from './job.js';
import type { WithOptionsOf } from './job-options.js';
import { keptIdStateOf, queuePrefix, queuesPrefix } from './layout.js';
import { finishedName } from './outcomes.js';
import { QueueIndex } from './queue-index.js';
import type { Queues } from './queues.js';
import { countOf, progressOf, scheduleOf, stopsOf, workerOf } from './records.js';
import type { Sorted } from './sorted.js';
import type { InNamespace, KvJobInfo, KvJobTrace, KvQueueQuery, KvQueueStatus } from './types.js';
import { withoutUndefined, withValue } from './values.js';
import { isJobId } from './version.js';

interface QueriedMap {
  readonly store: ReadableStore;
  readonly dateOffsetMs?: number | undefined;
  readonly queues: Pick<Queues, 'byPrefix' | 'dates'>;
}

const queuesPerPage = 1_000;
/** A page of jobs ends with the first job that takes it above this size. */
const bytesPerPage = 2 * 1024 * 1024;

/** Answers a query without yielding, because the indexes have no immutable views. So every response must be bounded. */
export function answerQueue(
  map: QueriedMap & { readonly directories: Pick<RecipeDirectories, 'entries'> },
  query: KvQueueQuery & InNamespace,
  guard: Guard | undefined,
): unknown {
  const named = (asked: InNamespace & { readonly queue: string }): QueueIndex => {
    const prefix = queuePrefix(asked);
    guard?.prefix('read', prefix);
    return map.queues.byPrefix.get(prefix) ?? new QueueIndex(prefix, map.store);
  };
  switch (query.read) {
    case 'version':
      return map.store.version;
    case 'sequence':
      return map.store.sequence;
    case 'time':
      return map.store.version < since.elapsedClock ? null : map.store.clock.at(map.store.clock.clusterTime);
    case 'prefixes':
      return guard?.readablePrefixes() ?? [''];
    case 'writable':
      return guard?.writableRanges() ?? [['', null]];
    case 'expiries':
      return query.keys.map((key) => {
        guard?.keys('read', { kind: 'one', key });
        return expiryOf(map, key);
      });
    case 'recipes': {
      const pairs = map.directories.entries(map.store.tree.peek(), query, guard);
      const { items, next } = pageOf(pairs, query.limit, ([key, record]) => [
        withValue(
          {
            key,
            version: record.version,
            ...(record.lease && { lease: record.lease }),
            ...(query.dated && requestOf(map, key)),
          },
          record,
        ),
        record.bytes,
      ]);
      return { entries: items, next };
    }
    case 'queues':
      return statusPage(map, query, guard);
    case 'status':
      return statusOf(map, named(query), query.now);
    case 'activity':
      return activityOf(map.store, named(query), query.now);
    case 'jobs':
    case 'newest':
      return jobPage(map, named(query), query);
    case 'trace':
      return traceOf(map, named(query), query.id);
    case 'job': {
      const queue = named(query);
      const job = queue.jobs.find(query.id);
      return job === undefined ? null : { ...infoOf(map, queue, job), ...blockerOf(queue, job) };
    }
    case 'completed': {
      const queue = named(query);
      const name = finishedName(queue, query.id, (path) => map.store.tree.peek().get(queue.prefix + path));
      return name === undefined || keptIdStateOf(name) === 'dead' ? null : completedOf(map, queue, name);
    }
    case 'schedule':
      return scheduleInfoOf(map, named(query), query.id);
    case 'schedules':
      return schedulePage(map, named(query), query);
  }
}

/**
 * The date on which the holder or waiter of a lock, semaphore or election made its request. Its key ends with a
 * sequence number, which is the cluster time in microseconds.
 */
function requestOf({ store, dateOffsetMs }: QueriedMap, key: string): { readonly requestedAt?: number } {
  const clusterTime = Math.floor(Number(key.slice(-16)) / 1_000);
  // After an import the numbers can run ahead of the cluster time, and then give no date.
  if (dateOffsetMs === undefined || !isContenderKey(key) || clusterTime > store.clock.clusterTime) return {};
  return { requestedAt: Math.round(dateOffsetMs + clusterTime) };
}

function expiryOf({ store, dateOffsetMs }: QueriedMap, key: string): number | null {
  const id = store.tree.peek().get(key)?.lease;
  const lease = id ? store.leases.get(id) : undefined;
  if (lease === undefined || dateOffsetMs === undefined) return null;
  return Math.round(dateOffsetMs + store.leases.deadlineOf(lease));
}

export function statusOf({ queues }: QueriedMap, queue: QueueIndex, now: number): KvQueueStatus {
  const { waiting, delayed, active, dead } = queue.jobs.byState;
  const { paused, concurrency, rate } = queue.settings;
  const { completed, dead: deadRule } = queue.retention;
  const { heldJobs } = queue.jobs.groups;
  const oldest = waiting.first()?.[1];
  const since = oldest && queues.dates.dateOf(oldest.meta.since ?? Number(oldest.id));
  return {
    name: recipeName(queue.prefix),
    waiting: waiting.size,
    delayed: delayed.size,
    active: active.size,
    dead: dead.size,
    completed: queue.results.completed.size,
    schedules: queue.schedules.size,
    retention: { completed: completed && { ...completed }, dead: deadRule && { ...deadRule } },
    ...(queue.retention.evicted && { evicted: { ...queue.retention.evicted } }),
    paused,
    limits: { concurrency, rate: rate && { ...rate } },
    idleWorkers: queue.idleWorkers,
    ...(queue.pausedWorkers > 0 && { pausedWorkers: queue.pausedWorkers }),
    ...(heldJobs > 0 && { heldJobs }),
    ...(queue.skipsDeadLetters && { skipsDeadLetters: true }),
    failures: queue.failures,
    oldestAgeMs: Math.max(0, Math.round(now - (since ?? now))),
  };
}

function statusPage(
  map: QueriedMap,
  { namespace = '', nested, now, after = '' }: KvQueueQuery & InNamespace & { readonly read: 'queues' },
  guard: Guard | undefined,
): { queues: KvQueueStatus[]; next: string | null } {
  const all = nested ? namespace : namespace + queuesPrefix;
  if (!nested) guard?.prefix('read', all);
  const queues: KvQueueStatus[] = [];
  for (const [prefix, queue] of map.queues.byPrefix.entries(after < all ? all : keyAfter(after))) {
    if (!prefix.startsWith(all)) break;
    if (guard?.mayRead(prefix) === false) continue;
    const place = nested && { namespace: prefix.slice(0, namespaceLength(prefix)) };
    if (queues.push({ ...statusOf(map, queue, now), ...place }) === queuesPerPage) return { queues, next: prefix };
  }
  return { queues, next: null };
}

/** Takes the pairs' items until the page is full. `itemOf` gives an item and its size. */
function pageOf<V>(
  pairs: Iterable<readonly [string, V]>,
  limit: number,
  itemOf: (value: V) => readonly [item: object | null, bytes: number],
): { items: object[]; next: string | null } {
  const items: object[] = [];
  let seen = 0;
  let bytes = 0;
  let last = '';
  for (const [key, value] of pairs) {
    if (seen++ === limit || bytes > bytesPerPage) return { items, next: last };
    const [item, size] = itemOf(value);
    if (item !== null) items.push(item);
    bytes += size;
    last = key;
  }
  return { items, next: null };
}

function jobPage(
  map: QueriedMap,
  queue: QueueIndex,
  { read, state, limit, after = '' }: KvQueueQuery & { readonly read: 'jobs' | 'newest' },
): object {
  const rest = <V>(index: Sorted<V>): Iterable<readonly [string, V]> =>
    read === 'newest' ? index.entriesBefore(after || null) : index.entries(keyAfter(after));
  const sizeOf = (folder: string, id: string): number => recordOf(map, queue, folder, { id })?.bytes ?? 0;
  const { items, next } =
    state === 'completed'
      ? pageOf(rest(queue.results.completed), limit, ({ name }) => [
          completedOf(map, queue, name),
          sizeOf('results', name),
        ])
      : pageOf(rest(read === 'newest' ? queue.jobs.byDeath : queue.jobs.byState[state]), limit, (job) => [
          infoOf(map, queue, job),
          sizeOf(job.folder!, job.id) + sizeOf('progress', job.id) + (job.meta.error?.length ?? 0),
        ]);
  return { jobs: items, next };
}

/** A completed job as it is listed. `value` is the whole stored record, which the client unpacks. */
function completedOf(map: QueriedMap, queue: QueueIndex, id: string): object {
  return withValue(
    { id, pushedAt: map.queues.dates.dateOf(Number.parseInt(id, 10)) ?? 0 },
    recordOf(map, queue, 'results', { id })!,
  );
}

function schedulePage(
  map: QueriedMap,
  queue: QueueIndex,
  { limit, after = '' }: KvQueueQuery & { readonly read: 'schedules' },
): object {
  const prefix = `${queue.prefix}schedule-values/`;
  function* values(): Generator<readonly [string, { readonly id: string; readonly bytes: number }]> {
    for (const [key, { bytes }] of map.store.tree.peek().entries(keyAfter(prefix + after))) {
      if (!key.startsWith(prefix)) return;
      const id = key.slice(prefix.length);
      yield [id, { id, bytes }];
    }
  }
  const { items, next } = pageOf(values(), limit, ({ id, bytes }) => [scheduleInfoOf(map, queue, id), bytes]);
  return { schedules: items, next };
}

function scheduleInfoOf(map: QueriedMap, queue: QueueIndex, id: string): object | null {
  const stored = scheduleOf(recordOf(map, queue, 'schedules', { id }));
  const value = recordOf(map, queue, 'schedule-values', { id });
  if (stored === undefined || value === undefined) return null;
  const { expression, timeZone } = stored.rule;
  return withValue({ id, expression, timeZone, nextTick: stored.tick, ...stored.job }, value);
}

function recordOf(
  { store }: QueriedMap,
  { prefix }: QueueIndex,
  folder: string,
  { id }: Pick<Job, 'id'>,
): KvRecord | undefined {
  return store.tree.peek().get(`${prefix}${folder}/${id}`);
}

function infoOf(map: QueriedMap, queue: QueueIndex, job: Job): KvJobInfo {
  const { id, meta } = job;
  const { failures = 0, priority = 0, attempts, group, dedupeKey, error, dueAt, failedAt } = meta;
  const worker = workerOf(recordOf(map, queue, 'claims', job));
  const { stalls = 0, maxStalls, runTimeoutMs, tick = 0 } = meta;
  const progress = progressOf(recordOf(map, queue, 'progress', job));
  const schedule = meta.schedule && { id: meta.schedule, tick };
  const fields = {
    id: meta.id ?? id,
    state: job.state!,
    attempt: countOf(recordOf(map, queue, 'attempts', job)),
    failures,
    stalls,
    priority,
    pushedAt: map.queues.dates.dateOf(Number(id)) ?? 0,
    ...withoutUndefined({
      attempts,
      group,
      dedupeKey,
      error,
      worker,
      dueAt,
      failedAt,
      maxStalls,
      runTimeoutMs,
      progress,
      schedule,
      stops: stopsOf(meta).stops || undefined,
      heldJobs: queue.jobs.groups.heldBy(job),
    } satisfies WithOptionsOf<'info', 'id' | 'priority'>),
  };
  return withValue(fields, recordOf(map, queue, job.folder!, job)!);
}

function blockerOf({ jobs }: QueueIndex, { id, state, meta }: Job): Pick<KvJobInfo, 'blockedBy'> {
  const head = state === 'waiting' && meta.group !== undefined ? jobs.groups.headOf(meta.group) : undefined;
  return head === undefined || head.id === id ? {} : { blockedBy: head.meta.id ?? head.id };
}

function traceOf(map: QueriedMap, queue: QueueIndex, id: string): KvJobTrace {
  const job = queue.jobs.find(id);
  const name = job?.id ?? queue.results.withOwnId(id)?.name ?? (isJobId(id) ? id : undefined);
  const recorded = map.store.version >= since.jobRecords && name !== undefined && { record: name };
  if (job !== undefined) {
    const key = `${queue.prefix}${job.folder}/${job.id}`;
    return { key, isDead: job.state === 'dead', error: job.meta.error, ...recorded };
  }
  if (map.store.version >= since.jobRecords) return { ...recorded };
  const pushedAt = map.queues.dates.dateOf(Number(id));
  return pushedAt !== undefined && queue.results.size === 0 && Number(id) <= map.store.sequence ? { pushedAt } : {};
}
