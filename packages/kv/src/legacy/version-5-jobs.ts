import { backoffOf, type JobRules, type QueueEditor } from '../recipes/queue/editor.js';
import type { Job } from '../recipes/queue/job.js';
import type { Meta } from '../recipes/queue/records.js';
import { countStall, givingWay, isInterruption, maxStallsOf, plusOne, requeue } from '../recipes/queue/transitions.js';
import { version6Jobs } from './version-6-jobs.js';

/**
 * A job that makes its process shut down looks like a job that a deploy interrupts, except that the shutdown recurs,
 * usually early in each run. So each interruption adds `early` or `late` points to the job. Above `keepsPlace` points,
 * other jobs overtake it. Once it has `free` points, each further interruption counts as a stall.
 */
const points = { early: 5, late: 1, keepsPlace: 5, free: 25 };
const interruptionBackoff = { delayMs: 1_000, maxDelayMs: 30_000 };
const interruptedTooOften =
  'the job was interrupted too often, as by a shutdown of its worker. Check whether it makes its process exit. If deploys are the cause, raise its maxStalls';

/**
 * The job lifecycle of application version 5, where it differs from version 6. Each interrupted run adds `points` to
 * its job, and a job that fails on a full map is not parked (see `recipes/queue/parking.ts`). Old log entries replay
 * through these rules, so they must never change.
 */
export const version5Jobs: JobRules = {
  ...version6Jobs,

  requeue(editor, job, step) {
    if (!isInterruption(step)) return requeue(editor, job, step);
    editor.unclaim(job);
    const note = step.error !== undefined && editor.failure(step.error);
    interrupt(editor, job, step.isEarly, { ended: step.token, ...note });
  },

  stall(editor, job, error) {
    if (job.meta.excused === job.token) interrupt(editor, job, job.meta.isEarly);
    else version6Jobs.stall(editor, job, error);
  },
};

/** A run has ended because its worker shut down or lost the claim. The job has no claim any more. */
function interrupt(editor: QueueEditor, job: Job, isEarly = false, ending?: Meta): void {
  const { interruptions: before = 0 } = job.meta;
  const interruptions = Math.min(points.free, before + (isEarly ? points.early : points.late));
  const changes: Meta = {
    ...{ ...ending, interruptions, isEarly: undefined },
    ...(interruptions > points.keepsPlace && givingWay(editor, job)),
    ...(interruptions === points.free && { isSuspect: true }),
  };
  if (before < points.free) return editor.setMeta(job.id, { ...changes, event: 'released' });
  const stalls = plusOne(job.meta.stalls);
  const due = stalls <= maxStallsOf(job.meta) && editor.dueAfter(backoffOf(job, interruptionBackoff, stalls));
  countStall(editor, job, interruptedTooOften, () => ({ ...changes, ...due }));
  if (due) editor.move(job, 'delayed');
}
