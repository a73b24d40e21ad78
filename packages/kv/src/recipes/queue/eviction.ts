/**
 * Chooses the results to evict when the map is full. A caller-chosen id keeps its job from being pushed twice, so
 * results are evicted before such ids.
 *
 * All of it decides the results of commands, so it must be equal in every release that has application version 7
 * or 8. Versions 5 and 6 share all but `nextQueue`.
 */
import type { Moment } from '../../engine/lease-times.js';
import type { KvRecord } from '../../store/record.js';
import { flatKey } from '../../tree/flat-key.js';
import { since } from '../../versions.js';
import { QueueEditor, type QueueHost } from './editor.js';
import { idSuffix, isRecordName } from './layout.js';
import type { QueueIndex } from './queue-index.js';
import { fieldsOf, isCount } from './records.js';
import type { ResultEntry } from './result-index.js';
import type { KvEvictions } from './types.js';
import { isJobId } from './version.js';

/** The most evictions of one log entry. The next entries continue. */
export const maxEvictions = 20_000;
/**
 * Fractions of the quota. While the queues with a retention together keep more than `total`, their results are evicted
 * first, until each queue is down to `spared`. A queue without a retention keeps about as much as `spared`.
 */
export const retainedShares = { total: 1 / 8, spared: 1 / 16 };
/**
 * Each queue's results are first trimmed to about this fraction of the quota, because callers may be about to read the
 * latest ones. After that, the largest queue loses records, even with custom job ids.
 */
const latestShare = 1 / 256;
/**
 * A full map spares the latest results only while all results take at most this fraction of the records' space.
 * Otherwise the latest results of 300 queues would leave no room for any custom id, and jobs could run twice.
 */
const sparedShare = 1 / 8;
const evictedResult = 'it was evicted to make room';

export function shrinkResults(editor: QueueEditor): void {
  const { results } = editor.queue;
  evict(editor, results.oldestExpendable ?? results.oldest!);
}

export function evictResults(host: QueueHost, moment: Moment, chooseQueue = nextQueue): void {
  if (!host.quota.needsEviction) return;
  const losses = new Map<QueueIndex, KvEvictions>();
  for (let count = 0; count < maxEvictions && host.quota.needsEviction; count++) {
    const queue = chooseQueue(host, moment.index);
    if (queue === undefined) break;
    const { results, ids } = evict(new QueueEditor(host, queue, moment), nextEntry(queue, moment.index)!);
    if (queue.retention.completed === null || results + ids === 0) continue;
    const before = losses.get(queue) ?? queue.retention.evicted ?? { results: 0, ids: 0 };
    losses.set(queue, { results: before.results + results, ids: before.ids + ids });
  }
  for (const [queue, evicted] of losses) {
    new QueueEditor(host, queue, moment).put('retention', JSON.stringify({ ...queue.retention, evicted }));
  }
}

/**
 * Chooses the queue to evict from. A queue that has only custom ids left is chosen last, when no queue has more than
 * its latest results. Larger queues go first, so that a busy queue cannot displace the results of a quiet queue.
 */
function nextQueue({ account, queues, quota, settings, store }: QueueHost, index: number): QueueIndex | undefined {
  const hasAny = (queue: QueueIndex): boolean => nextEntry(queue, index) !== undefined;
  const withResult = (matches: (queue: QueueIndex) => boolean, leastBytes = 0): QueueIndex | undefined =>
    queues.byExpendable.find((queue) => matches(queue) && queue.results.oldestExpendable!.version < index, leastBytes);
  const retains = ({ retention }: QueueIndex): boolean => retention.completed !== null;
  const latestBytes = settings.quotaBytes * latestShare;
  if (quota.exceedsResultBudget) {
    const overBudget = withResult((queue) => !retains(queue), latestBytes) ?? queues.byUnretained.find(hasAny);
    if (overBudget !== undefined || !quota.isOverfull) return overBudget;
  }
  const retainsMuch = account.retained > settings.quotaBytes * retainedShares.total;
  const retaining = retainsMuch ? withResult(retains, settings.quotaBytes * retainedShares.spared) : undefined;
  const retainingIds = (): QueueIndex | undefined =>
    retainsMuch ? queues.byResults.find((queue) => retains(queue) && hasAny(queue)) : undefined;
  const sparesLatest = store.version >= since.sparedResults && queues.freeableBytes <= account.results * sparedShare;
  return (
    retaining ??
    withResult(() => true, sparesLatest ? latestBytes : 0) ??
    retainingIds() ??
    queues.byResults.find(hasAny)
  );
}

/**
 * Returns the queue's next result to evict, preferring one that loses no custom job id. Results of the current log
 * entry (`index`) are skipped, because the callers that wait for them have not seen them yet.
 */
export function nextEntry({ results }: QueueIndex, index: number): ResultEntry | undefined {
  return [results.oldestExpendable, results.oldest].find((entry) => entry !== undefined && entry.version < index);
}

/**
 * Evicts one key under `results/`. If a large record has a custom job id, a small record with that id replaces it, so
 * the job still cannot be pushed twice. Returns the numbers of lost results and ids.
 */
function evict(editor: QueueEditor, entry: ResultEntry): KvEvictions {
  const { queue, store, moment } = editor;
  const { name } = entry;
  const isExpendable = entry === queue.results.oldestExpendable;
  const rest = isExpendable && isJobId(name) ? reduced(editor.get(`results/${name}`)!, entry) : undefined;
  editor.evict(entry);
  // Write the reduced record under a new key. Watchers would take a write of the old key for a second completion.
  if (rest !== undefined) store.put(flatKey(queue.prefix, `results/${name}${idSuffix}`), rest, moment.index, '');
  return { results: Number(isExpendable && isRecordName(name)), ids: Number(!isExpendable) };
}

/**
 * The record without its result and its job's value; undefined if the job has no custom id. `rev` preserves the
 * record's position in the order by age.
 */
function reduced(record: KvRecord, { until, at, version: rev, hasOwnId }: ResultEntry): string | undefined {
  if (!hasOwnId) return undefined;
  const { id, attempt, finishedAt, ...others } = fieldsOf(record, Number.POSITIVE_INFINITY);
  if (typeof id !== 'string') return undefined;
  const counts = isCount(attempt) && isCount(finishedAt) && { attempt, finishedAt };
  const hadResult = ['value', 'bytes', 'dropped'].some((field) => field in others);
  return JSON.stringify({ until, at, id, rev, ...counts, ...(hadResult && { dropped: evictedResult }) });
}
