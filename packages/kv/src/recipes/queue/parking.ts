/**
 * A job is *parked* when its handler has failed because the map is full. Retrying all such jobs would rerun the whole
 * backlog, only to fail again. So a queue retries one parked job at a time (a *probe*). Each run that the quota does
 * not reject releases two more jobs, so the backlog resumes quickly once there is room. A job skips the pause between
 * probes if much room was freed since it was parked.
 *
 * The results of commands depend on this file, so it must behave equally in every release with application version 6.
 */
import { QueueEditor } from './editor.js';
import type { Job } from './job.js';
import { isCount, type Meta } from './records.js';
import type { Action } from './types.js';

/** The bounds of the pause between two probes. The pause is as long as the next job has been parked so far. */
const probePauseMs = { least: 1_000, most: 10_000 };
/**
 * The fraction of the quota that must be freed for parked jobs to be retried without a pause. With less, ordinary
 * deletes in a full map would keep rerunning the backlog.
 */
const freedShare = 1 / 16;

/**
 * Whether a worker is returning its job because the map is full. The error code is searched for in the error's text,
 * because old logs have only that text.
 */
export function needsRoom({ action, delayMs = 0, error }: Action<'fail' | 'nack' | 'release'>): boolean {
  return action === 'release' && delayMs > 0 && error?.includes('RAFT_QUOTA_EXCEEDED') === true;
}

/** The fields that park a job. */
export function parkingOf({ host: { quota, settings }, now }: QueueEditor): Meta {
  const room = settings.quotaBytes - quota.countedBytes;
  return { parkedAt: Math.floor(now), room: isCount(room) ? room : undefined };
}

function hasGainedRoom({ host: { quota, settings } }: QueueEditor, { meta: { room } }: Job): boolean {
  return quota.hasRoomForData((isCount(room) ? room : 0) + settings.quotaBytes * freedShare);
}

/** Retries the first parked job, and postpones the second. Returns the bytes that it has moved. */
export function probe(editor: QueueEditor): number {
  const { parked } = editor.queue.jobs;
  const bytes = editor.makeDue(parked.first()![1]);
  const next = parked.first()?.[1];
  if (next === undefined || hasGainedRoom(editor, next)) return bytes;
  const pauseMs = Math.min(probePauseMs.most, Math.max(probePauseMs.least, editor.now - next.meta.parkedAt!));
  if ((next.meta.due ?? 0) < editor.now + pauseMs) editor.setMeta(next.id, editor.dueAfter(pauseMs));
  return bytes;
}

/**
 * If this job had been parked, makes up to two other parked jobs due. Call when a run of the job ends without a
 * rejection by the quota.
 */
export function unparkAfter({ host, queue, moment }: QueueEditor, job: Job): void {
  if (job.meta.parkedAt === undefined) return;
  // This editor has no meter, because the size of other jobs must not make an acknowledgement fail.
  const editor = new QueueEditor(host, queue, moment);
  const { parked } = queue.jobs;
  for (let i = 0; i < 2 && parked.size > 0; i++) editor.makeDue(parked.first()![1]);
}
