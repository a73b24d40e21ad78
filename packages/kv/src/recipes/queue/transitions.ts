/**
 * The job lifecycle: docs/internals/queue.md has the diagram. Only the job's own failure counts against it. A throw
 * uses an attempt, an expired claim is a stall, and a release or a shutdown costs nothing.
 *
 * All of it decides the results of commands, so it must be equal in every release that has application version 4.
 */
import { backoffOf, defaultAttempts, defaultBackoff, type JobRules, type QueueEditor } from './editor.js';
import type { Job } from './job-index.js';
import { factsOf, recordCompletion, recordRemoval } from './outcomes.js';
import type { Meta } from './records.js';
import type { Action } from './types.js';

type Requeue = Action<'fail' | 'nack' | 'release'>;

/** The backoff from the second consecutive `nack` on, for a job that would otherwise be redelivered at once. */
const nackBackoff = { delayMs: 100, maxDelayMs: 30_000 };

const plusOne = (count = 0): number => Math.min(count + 1, Number.MAX_SAFE_INTEGER);

export const jobTransitions: JobRules = {
  complete(editor, job, step, value) {
    const facts = factsOf(job, (path) => editor.get(path));
    // Delete this key first, so that a job without options is not indexed as an orphan while it is being erased.
    editor.delete(`attempts/${job.id}`);
    editor.erase(job);
    editor.host.quota.openJobReserve(1);
    return recordCompletion(editor, facts, step, value);
  },

  requeue(editor, job, step) {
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
    };
    editor.unclaim(job);
    if (isFailure) editor.put('failures', String(editor.queue.failures + 1));
    if (isFinal || (isFailure && changes.failures! >= (attempts ?? defaultAttempts))) return kill(editor, job, changes);
    const delayMs = delayOf(job, step, changes);
    editor.setMeta(job.id, delayMs === 0 ? changes : { ...changes, ...editor.dueAfter(delayMs) });
    if (delayMs > 0) editor.move(job, 'delayed');
  },

  stall(editor, job, error) {
    if (job.meta.excused === job.token) return editor.setMeta(job.id, { event: 'released' });
    const stalls = plusOne(job.meta.stalls);
    const changes: Meta = { event: 'stalled', hasStalled: true, stalls, ...editor.failure(error) };
    editor.put('failures', String(editor.queue.failures + 1));
    if (stalls > maxStallsOf(job.meta)) kill(editor, job, changes);
    else editor.setMeta(job.id, changes);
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

  shareOf: (jobs, workers) => Math.ceil(jobs / Math.max(1, workers)),
};

/**
 * The default follows `attempts`: with 1 a job must start at most once, and with many it must not become a dead letter
 * early.
 */
function maxStallsOf({ maxStalls, attempts = defaultAttempts }: Meta): number {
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
