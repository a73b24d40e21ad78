import type { ReadableStore } from '../../store/store.js';
import type { QueueIndex } from './queue-index.js';
import type { Sorted } from './sorted.js';

/**
 * How many jobs completed or became dead letters in each interval of `stepMs` from `startsAt`. The counts come from the
 * finished jobs that the queue still keeps. An interval before the oldest of those is null, and not 0, because its jobs
 * may have been removed.
 */
export interface QueueActivity {
  readonly startsAt: number;
  readonly stepMs: number;
  readonly completed: readonly (number | null)[];
  readonly dead: readonly (number | null)[];
}

const stepMs = 60_000;
const steps = 60;

/**
 * Counts the jobs that ended in each minute of the last hour. It uses binary search, so large queues cost little more.
 */
export function activityOf(store: ReadableStore, queue: QueueIndex, now: number): QueueActivity {
  const startsAt = (Math.floor(now / stepMs) + 1 - steps) * stepMs;
  const offsetMs = dateOffsetOf(store, queue);
  return {
    startsAt,
    stepMs,
    completed: countsOf(queue.results.completed, startsAt, ({ at }) => (at === undefined ? 0 : at + offsetMs)),
    dead: countsOf(queue.jobs.byDeath, startsAt, ({ meta }) => meta.failedAt ?? 0),
  };
}

/**
 * Returns what to add to a time of the map's `ElapsedClock` to get a date. The index of results has only such times.
 * The newest completed job's record also stores its date, which gives the difference.
 */
function dateOffsetOf({ tree }: ReadableStore, { prefix, results }: QueueIndex): number {
  const [newest] = results.completed.entriesBefore(null);
  if (newest === undefined) return 0;
  const { name, at = 0 } = newest[1];
  const head = tree.peek().get(`${prefix}results/${name}`)?.text.slice(0, 2_000) ?? '';
  const finishedAt = /,"finishedAt":(\d+)/.exec(head)?.[1];
  return finishedAt === undefined ? Number.NEGATIVE_INFINITY : Number(finishedAt) - at;
}

function countsOf<V>(index: Sorted<V>, startsAt: number, dateOf: (value: V) => number): (number | null)[] {
  const before = Array.from({ length: steps }, (_, i) => index.rank((value) => dateOf(value) < startsAt + i * stepMs));
  // The last step is open-ended, because the caller's clock may be behind the leader's.
  before.push(index.size);
  return before.slice(1).map((count, i) => (count === 0 ? null : Math.max(0, count - before[i]!)));
}
