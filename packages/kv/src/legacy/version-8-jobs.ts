import type { JobRules, QueueHost } from '../recipes/queue/editor.js';
import { evictResults, nextEntry } from '../recipes/queue/eviction.js';
import type { QueueIndex } from '../recipes/queue/queue-index.js';
import { jobTransitions } from '../recipes/queue/transitions.js';
import { since } from '../versions.js';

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

/**
 * The job lifecycle of application versions 7 and 8, where it differs from the current one: a full map evicts custom ids.
 * Old log entries replay through these rules, so they must never change.
 */
export const version8Jobs: JobRules = {
  ...jobTransitions,
  evictResults: (host, moment) => evictResults(host, moment, nextQueue),
};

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
