import { backoffOf, type JobRules, type QueueEditor, type QueueHost } from '../recipes/queue/editor.js';
import { evictResults, nextEntry } from '../recipes/queue/eviction.js';
import type { Job } from '../recipes/queue/job.js';
import type { QueueIndex } from '../recipes/queue/queue-index.js';
import type { Meta } from '../recipes/queue/records.js';
import {
  countStall,
  endingsWith,
  givingWay,
  interruptionBackoff,
  jobTransitions,
  plusOne,
  stoppedByCrash,
} from '../recipes/queue/transitions.js';
import { retainedShares } from './version-8-jobs.js';

const interruptionsOfSuspect = 10;
/**
 * A fraction of the quota. Once every queue's evictable results are below about this size, eviction turns to the queue
 * whose records are largest in total, even if that loses custom job ids.
 */
const sparedShare = 1 / 256;

/**
 * The job lifecycle of application version 6, where it differs from the current one. Graceful shutdowns may interrupt a
 * job any number of times. After one uncaught exception, the job is suspected of crashing workers. One queue's custom
 * job ids can be evicted while another queue still has results. Old log entries replay through these rules, so they
 * must never change.
 */
export const version6Jobs: JobRules = {
  ...jobTransitions,
  ...endingsWith(interrupt),
  evictResults: (host, moment) => evictResults(host, moment, nextQueue),
};

function interrupt(editor: QueueEditor, job: Job, isCrash = false, ending?: Meta): void {
  const { interruptions: before = 0, isSuspect } = job.meta;
  const interruptions = plusOne(before);
  const changes: Meta = {
    ...{ interruptions, isEarly: undefined, isCrash: undefined, parkedAt: undefined, room: undefined, ...ending },
    ...(before > 0 && givingWay(editor, job)),
    ...((isCrash || interruptions >= interruptionsOfSuspect) && { isSuspect: true }),
  };
  // A crash counts only against a job that is already suspected of crashes, not against healthy jobs beside it.
  if (isCrash && isSuspect) return countStall(editor, job, stoppedByCrash, () => changes);
  const due = before > 0 && editor.dueAfter(backoffOf(job, interruptionBackoff, before));
  editor.setMeta(job.id, { ...changes, ...due, event: 'released' });
  if (due) editor.move(job, 'delayed');
}

function nextQueue({ account, queues, quota, settings, store }: QueueHost, index: number): QueueIndex | undefined {
  const hasAny = (queue: QueueIndex): boolean => nextEntry(queue, index) !== undefined;
  const overBudget = quota.exceedsResultBudget ? queues.byUnretained.find(hasAny) : undefined;
  if (quota.exceedsResultBudget && (overBudget !== undefined || !quota.isOverfull)) return overBudget;
  const hasExpendable = ({ results }: QueueIndex): boolean => results.oldestExpendable!.version < index;
  const largest = (share: number, matches: (queue: QueueIndex) => boolean): QueueIndex | undefined =>
    queues.byExpendable.find((queue) => matches(queue) && hasExpendable(queue), settings.quotaBytes * share) ??
    queues.byResults.find((queue) => matches(queue) && hasAny(queue));
  const retainsMuch = store.version >= 6 && account.retained > settings.quotaBytes * retainedShares.total;
  const retaining = retainsMuch && largest(retainedShares.spared, ({ retention }) => retention.completed !== null);
  return retaining || largest(sparedShare, () => true);
}
