/**
 * The job lifecycle: docs/internals/queue.md has the diagram. A run can end without success in three ways, which are
 * counted separately. If the handler throws, the job uses up an *attempt*. If the claim expires, as after a crash, that
 * is a *stall*. If the worker shuts down, that is a *stop*, which counts as a stall only beyond `freeStops`.
 *
 * The results of commands depend on this file, so it must behave equally in every release that has application version
 * 7. Versions 4 to 6 share the parts that their files in `legacy/` do not replace.
 */
import { since } from '../../versions.js';
import { backoffOf, defaultAttempts, defaultBackoff, type JobRules, type QueueEditor } from './editor.js';
import { evictResults, shrinkResults } from './eviction.js';
import type { Job } from './job.js';
import { factsOf, recordCompletion, recordRemoval } from './outcomes.js';
import { needsRoom, parkingOf, unparkAfter } from './parking.js';
import { type Meta, stopsOf } from './records.js';
import { expire } from './retention.js';
import type { Action } from './types.js';

type Requeue = Action<'fail' | 'nack' | 'release'>;

/** The backoff from the second consecutive `nack` on, for a job that would otherwise be redelivered at once. */
const nackBackoff = { delayMs: 100, maxDelayMs: 30_000 };

/**
 * After this many stalls, a job is suspected of crashing its worker. One stall is not enough, because most stalls come
 * from a process that was killed for another reason.
 */
const stallsOfSuspect = 2;
/**
 * How often a job's worker may stop before each further stop counts as a stall.
 *
 * The map cannot tell a job that makes its process stop from a healthy job in the same process, or from a job that
 * deploys interrupt. Counting every stop would make healthy jobs dead letters, and counting none would retry a harmful
 * job forever. So each job has an allowance of `total`. An ordinary stop uses 1, and a stop after an uncaught exception
 * uses `perCrash`.
 *
 * Once a job has used `inPlace`, each further stop lets other jobs overtake it. At `untilSuspect` it becomes a suspect,
 * which workers run apart from other suspects. Together with the jitter of the backoff, this separates a harmful job
 * from healthy jobs before their allowances end. A higher `perCrash` or a lower `total` makes healthy jobs dead
 * letters.
 */
const freeStops = { total: 100, perCrash: 5, inPlace: 5, untilSuspect: 50 };
export const interruptionBackoff = { delayMs: 1_000, maxDelayMs: 60_000, jitter: 0.5 };
const stoppedTooOften = 'its worker was stopped too often. Check whether the job causes that, or raise its maxStalls';
export const stoppedByCrash = "its process stopped after an uncaught exception. Look for that in the worker's log";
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
    // Delete this key before the job's value. Otherwise the index would briefly list a job without options among its
    // `orphans`, the jobs that have keys but no value.
    editor.delete(`attempts/${job.id}`);
    editor.erase(job);
    editor.host.quota.openJobReserve(1);
    return recordCompletion(editor, facts, step, value);
  },

  ...endingsWith(interrupt),

  remove(editor, job, outcome) {
    recordRemoval(editor, job, outcome);
    if (job.state !== 'active' || job.meta.group === undefined) return editor.erase(job);
    // The claim stays until the handler has ended, so that the next job of the group does not run beside it.
    editor.setMeta(job.id, { event: 'removed' });
    editor.deleteValues(job);
  },

  mayRetry({ jobs }, job) {
    const { dedupeKey } = job.meta;
    // The job with the same key may be waiting behind this dead letter, and then neither could ever run.
    if (jobs.groups.heldBy(job) !== undefined) return true;
    return dedupeKey === undefined || jobs.withDedupeKey(dedupeKey) === undefined;
  },

  expire,

  shrinkResults,

  evictResults,

  shareOf: (jobs, workers) => Math.ceil(jobs / Math.max(1, workers)),
};

/**
 * Builds the rules for a run that ends without an acknowledgement. `onInterruption` handles a run that a worker's
 * shutdown has ended, which differs between application versions.
 */
export function endingsWith(onInterruption: typeof interrupt): Pick<JobRules, 'requeue' | 'stall'> {
  return {
    requeue(editor, job, step) {
      if (needsRoom(step)) return requeue(editor, job, step, parkingOf(editor));
      if (isInterruption(step)) {
        editor.unclaim(job);
        const note = step.error !== undefined && editor.failure(step.error);
        return onInterruption(editor, job, step.isCrash, { ended: step.token, ...note });
      }
      unparkAfter(editor, job);
      requeue(editor, job, step, { parkedAt: undefined, room: undefined });
    },

    stall(editor, job, error) {
      if (job.meta.excused === job.token) onInterruption(editor, job, job.meta.isCrash);
      else countStall(editor, job, error, (stalls) => suspicionOf(editor, job, stalls));
    },
  };
}

/**
 * Whether the step releases a job whose run was interrupted. Only such a release has no `delayMs`: a snooze and a retry
 * after a cluster error set a delay, and a job that never started is released with a delay of 0.
 */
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
    // Such a run costs no attempt, so a few of these jobs could otherwise take every slot for hours.
    ...(step.isContended && { behind: editor.store.nextSequence(editor.moment.clusterTime) }),
  };
  editor.unclaim(job);
  if (isFailure) editor.put('failures', String(editor.queue.failures + 1));
  if (isFinal || (isFailure && changes.failures! >= (attempts ?? defaultAttempts))) return kill(editor, job, changes);
  const delayMs = delayOf(job, step, changes);
  editor.setMeta(job.id, delayMs === 0 ? changes : { ...changes, ...editor.dueAfter(delayMs) });
  if (delayMs > 0) editor.move(job, 'delayed');
}

/**
 * Records a stall, and makes the job a dead letter if it now has more than `maxStalls`. `marksOf` gets the new number
 * of stalls, and returns further fields to store with the job.
 */
export function countStall(
  editor: QueueEditor,
  job: Job,
  error: string,
  marksOf: (stalls: number) => Meta,
  maxStalls = maxStallsOf(job.meta),
): void {
  const stalls = plusOne(job.meta.stalls);
  const changes: Meta = { event: 'stalled', ...marksOf(stalls), stalls, ...editor.failure(error) };
  editor.put('failures', String(editor.queue.failures + 1));
  if (stalls > maxStalls) kill(editor, job, changes);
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
  const before = stopsOf(job.meta);
  const used = before.stops + (freeStops.perCrash - 1) * before.crashes;
  const changes: Meta = {
    stops: plusOne(before.stops),
    ...(isCrash && { crashes: plusOne(before.crashes) }),
    ...{ interruptions: undefined, isEarly: undefined, isCrash: undefined, parkedAt: undefined, room: undefined },
    ...ending,
    ...(used >= freeStops.inPlace && givingWay(editor, job)),
    ...(used + (isCrash ? freeStops.perCrash : 1) >= freeStops.untilSuspect && { isSuspect: true }),
  };
  // If the job sets `maxStalls`, every uncaught exception after the first counts as a stall, as a killed process does.
  if (isCrash && job.meta.maxStalls !== undefined) {
    const marksOf = (stalls: number): Meta => ({ ...changes, ...suspicionOf(editor, job, stalls) });
    if (before.crashes > 0) return countStall(editor, job, stoppedByCrash, marksOf);
    Object.assign(changes, suspicionOf(editor, job, job.meta.stalls ?? 0));
  }
  // `attempts: 1` does not lower this limit. Otherwise the first stall would also make dead letters of the healthy jobs
  // that ran beside the job that stopped the process.
  const maxStalls = job.meta.maxStalls ?? Math.max(maxStallsOf(job.meta), defaultAttempts - 1);
  const isFree = used < freeStops.total;
  const survives = isFree || plusOne(job.meta.stalls) <= maxStalls;
  const due = used > 0 && survives && editor.dueAfter(backoffOf(job, interruptionBackoff, used));
  if (isFree) editor.setMeta(job.id, { ...changes, ...due, event: 'released' });
  else countStall(editor, job, isCrash ? stoppedByCrash : stoppedTooOften, () => ({ ...changes, ...due }), maxStalls);
  if (due) editor.move(job, 'delayed');
}

/**
 * How many stalls a job survives. The default depends on `attempts`. A job with one attempt must start at most once, so
 * it survives none. Any other job survives one fewer than `attempts` or `defaultAttempts`, whichever is greater.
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
  const holdsGroup = (job.meta.group !== undefined && !editor.queue.skipsDeadLetters) || undefined;
  const mark = editor.store.version >= since.heldGroups && { holdsGroup };
  editor.setMeta(job.id, { ...changes, diedAt: Math.floor(editor.now), ...mark });
  editor.move(job, 'dead');
}
