/**
 * The job lifecycle: docs/internals/queue.md has the diagram. A throw uses an attempt, a crash is a stall, and a
 * graceful stop costs neither.
 *
 * All of it decides the results of commands, so it must be equal in every release that has application version 6.
 * Versions 4 and 5 share the parts that their files in `compat/` do not replace.
 */
import { backoffOf, defaultAttempts, defaultBackoff, type JobRules, type QueueEditor } from './editor.js';
import { evictResults, shrinkResults } from './eviction.js';
import type { Job } from './job-index.js';
import { factsOf, recordCompletion, recordRemoval } from './outcomes.js';
import { needsRoom, parkingOf, unparkAfter } from './parking.js';
import type { Meta } from './records.js';
import type { Action } from './types.js';

type Requeue = Action<'fail' | 'nack' | 'release'>;

/** The backoff from the second consecutive `nack` on, for a job that would otherwise be redelivered at once. */
const nackBackoff = { delayMs: 100, maxDelayMs: 30_000 };

/** Most stalls are a killed process, and no fault of the job. So only this many make it a suspect. */
const stallsOfSuspect = 2;
/**
 * A job that makes its process stop can look like one that deploys interrupt. So a job that is interrupted again backs
 * off, and in the end runs as a suspect. That and the jitter separate it from the jobs that ran beside it.
 */
const interruptionBackoff = { delayMs: 1_000, maxDelayMs: 60_000, jitter: 0.5 };
const interruptionsOfSuspect = 10;
const stoppedByCrash = "its process stopped after an uncaught exception. Look for that in the worker's log";
/**
 * How many jobs overtake one that loses its place. With more, a long backlog would delay that job and its group for
 * hours.
 */
const passingJobs = 100;

export const plusOne = (count = 0): number => Math.min(count + 1, Number.MAX_SAFE_INTEGER);

export const jobTransitions: JobRules = {
  complete(editor, job, step, value) {
    unparkAfter(editor, job);
    const facts = factsOf(job, (path) => editor.get(path));
    // Delete this key first, so that a job without options is not indexed as an orphan while it is being erased.
    editor.delete(`attempts/${job.id}`);
    editor.erase(job);
    editor.host.quota.openJobReserve(1);
    return recordCompletion(editor, facts, step, value);
  },

  requeue(editor, job, step) {
    if (needsRoom(step)) return requeue(editor, job, step, parkingOf(editor));
    if (isInterruption(step)) {
      editor.unclaim(job);
      const note = step.error !== undefined && editor.failure(step.error);
      return interrupt(editor, job, step.isCrash, { ended: step.token, ...note });
    }
    unparkAfter(editor, job);
    requeue(editor, job, step, { parkedAt: undefined, room: undefined });
  },

  stall(editor, job, error) {
    if (job.meta.excused === job.token) interrupt(editor, job, job.meta.isCrash);
    else countStall(editor, job, error, (stalls) => suspicionOf(editor, job, stalls));
  },

  remove(editor, job, outcome) {
    recordRemoval(editor, job, outcome);
    if (job.state !== 'active' || job.meta.group === undefined) return editor.erase(job);
    // The claim stays until the handler has ended, so that the next job of the group does not run beside it.
    editor.setMeta(job.id, { event: 'removed' });
    editor.deleteValues(job);
  },

  mayRetry: ({ jobs }, { meta: { dedupeKey } }) =>
    dedupeKey === undefined || jobs.withDedupeKey(dedupeKey) === undefined,

  expire(editor) {
    const { queue, now } = editor;
    if (queue.noticeExpiry <= now) editor.evict(queue.results.notices.first()![1]);
    else if (queue.completedExpiry <= now) editor.evict(queue.nextRecordToExpire!);
    else if (queue.deadExpiry <= now) editor.erase(queue.jobs.byDeath.first()![1]);
    else return false;
    return true;
  },

  shrinkResults,

  evictResults,

  shareOf: (jobs, workers) => Math.ceil(jobs / Math.max(1, workers)),
};

/** A snooze and a retry after an error of the cluster have a delay, and a job that was never started has one of 0. */
export function isInterruption({ action, delayMs, isFinal }: Requeue): boolean {
  return action === 'release' && delayMs === undefined && !isFinal;
}

export function requeue(editor: QueueEditor, job: Job, step: Requeue, marks?: Meta): void {
  const { action, error, isFinal = false } = step;
  const { attempts, failures, nacks } = job.meta;
  const isFailure = isFinal || action === 'fail' || (action === 'nack' && attempts !== undefined);
  const changes: Meta = {
    ended: step.token,
    event: isFailure ? 'failed' : 'released',
    hasStalled: undefined,
    nacks: action === 'nack' ? plusOne(nacks) : undefined,
    failures: isFailure ? plusOne(failures) : failures,
    ...((isFailure || error !== undefined) && editor.failure(error ?? 'its worker gave the job back')),
    ...marks,
  };
  editor.unclaim(job);
  if (isFailure) editor.put('failures', String(editor.queue.failures + 1));
  if (isFinal || (isFailure && changes.failures! >= (attempts ?? defaultAttempts))) return kill(editor, job, changes);
  const delayMs = delayOf(job, step, changes);
  editor.setMeta(job.id, delayMs === 0 ? changes : { ...changes, ...editor.dueAfter(delayMs) });
  if (delayMs > 0) editor.move(job, 'delayed');
}

/** `marksOf` gives further changes for the job's new number of stalls. */
export function countStall(editor: QueueEditor, job: Job, error: string, marksOf: (stalls: number) => Meta): void {
  const stalls = plusOne(job.meta.stalls);
  const changes: Meta = { event: 'stalled', ...marksOf(stalls), stalls, ...editor.failure(error) };
  editor.put('failures', String(editor.queue.failures + 1));
  if (stalls > maxStallsOf(job.meta)) kill(editor, job, changes);
  else editor.setMeta(job.id, changes);
}

/**
 * Marks the job as a suspect after `stallsOfSuspect` stalls, or earlier if its next stall would make it a dead letter.
 * Suspects run in isolation, so another suspect's crash cannot cause that last stall.
 */
function suspicionOf(editor: QueueEditor, job: Job, stalls: number): Meta {
  return stalls < Math.min(stallsOfSuspect, maxStallsOf(job.meta))
    ? {}
    : { isSuspect: true, ...givingWay(editor, job) };
}

export function givingWay({ queue }: QueueEditor, job: Job): Meta {
  return { behind: queue.jobs.placeAfter(job, passingJobs) };
}

/** A run has ended because its worker shut down or lost the claim. The job has no claim any more. */
function interrupt(editor: QueueEditor, job: Job, isCrash = false, ending?: Meta): void {
  const { interruptions: before = 0, isSuspect } = job.meta;
  const interruptions = plusOne(before);
  const changes: Meta = {
    ...{ interruptions, isEarly: undefined, isCrash: undefined, parkedAt: undefined, room: undefined, ...ending },
    ...(before > 0 && givingWay(editor, job)),
    ...((isCrash || interruptions >= interruptionsOfSuspect) && { isSuspect: true }),
  };
  // Only a suspect is blamed, so that the jobs that ran beside the culprit lose nothing.
  if (isCrash && isSuspect) return countStall(editor, job, stoppedByCrash, () => changes);
  const due = before > 0 && editor.dueAfter(backoffOf(job, interruptionBackoff, before));
  editor.setMeta(job.id, { ...changes, ...due, event: 'released' });
  if (due) editor.move(job, 'delayed');
}

/**
 * The default follows `attempts`: with 1 a job must start at most once, and with many it must not become a dead letter
 * early.
 */
export function maxStallsOf({ maxStalls, attempts = defaultAttempts }: Meta): number {
  return maxStalls ?? (attempts === 1 ? 0 : Math.max(attempts, defaultAttempts) - 1);
}

function delayOf(job: Job, { action, delayMs }: Requeue, { failures, nacks = 0 }: Meta): number {
  const { backoff } = job.meta;
  if (action === 'release') return delayMs ?? 0;
  if (action === 'fail') return delayMs ?? backoffOf(job, backoff ?? defaultBackoff, failures);
  const wanted = delayMs ?? (backoff === undefined ? 0 : backoffOf(job, backoff, Math.max(failures ?? 0, nacks)));
  return wanted > 0 || nacks < 2 ? wanted : backoffOf(job, nackBackoff, nacks - 1);
}

function kill(editor: QueueEditor, job: Job, changes: Meta): void {
  editor.setMeta(job.id, { ...changes, diedAt: Math.floor(editor.now) });
  editor.move(job, 'dead');
}
