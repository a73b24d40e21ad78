import { paidBytes } from '../recipes/queue/cost.js';
import {
  backoffOf,
  defaultAttempts,
  defaultBackoff,
  type JobRules,
  type QueueEditor,
} from '../recipes/queue/editor.js';
import type { Job } from '../recipes/queue/job.js';
import { removalKeptMs, removalMarker } from '../recipes/queue/layout.js';
import { maxResultBytesOf, maxResults, noRoomForResult, valueField } from '../recipes/queue/outcomes.js';
import type { Meta } from '../recipes/queue/records.js';

/** The job lifecycle in application version 3, where an expired claim uses up an attempt. It must never change. */
export const version3Jobs: JobRules = {
  complete(editor, job, step, value) {
    editor.erase(job);
    if (step.keepMs === undefined) return { ok: true };
    const hasRoom = value === undefined || editor.host.quota.hasRoomForResult(value, 0);
    const dropped = hasRoom ? step.dropped : noRoomForResult;
    const field = dropped === undefined ? valueField(value) : `,"dropped":${JSON.stringify(dropped)}`;
    keepResult(editor, job.id, step.keepMs, field);
    return { ok: true };
  },

  requeue(editor, job, { action, token: ended, error, delayMs }) {
    const { attempts, backoff = action === 'fail' ? defaultBackoff : undefined } = job.meta;
    editor.unclaim(job);
    if (action === 'release' || (action === 'nack' && attempts === undefined)) {
      const note = error === undefined ? undefined : editor.host.quota.keptOf('note', error, paidBytes.error, 2);
      editor.setMeta(job.id, note === undefined ? { ended } : { ended, error: note });
    } else if (!countFailure(editor, job, error ?? 'its worker gave the job back', { ended })) return;
    const backsOff = backoff !== undefined && action !== 'release';
    const delay = delayMs ?? (backsOff ? backoffOf(job, backoff, job.meta.failures) : 0);
    if (delay === 0) return;
    editor.setMeta(job.id, editor.dueAfter(delay));
    editor.move(job, 'delayed');
  },

  stall: countFailure,

  remove(editor, job) {
    editor.erase(job);
    const isMarked = editor.get(`results/${removalMarker}`)?.version === editor.moment.index;
    if (!isMarked) keepResult(editor, removalMarker, removalKeptMs, '');
  },

  mayRetry: () => true,

  expire(editor) {
    const { first } = editor.queue.results;
    if (first === undefined || first.until > editor.now) return false;
    editor.evict(first);
    return true;
  },

  shrinkResults: (editor) => editor.evict(editor.queue.results.first!),

  evictResults() {},

  shareOf: () => Number.POSITIVE_INFINITY,
};

/** Uses up an attempt, and returns whether the job has another. If not, it is now a dead letter. */
function countFailure(editor: QueueEditor, job: Job, error: string, changes?: Meta): boolean {
  const failures = Math.min((job.meta.failures ?? 0) + 1, Number.MAX_SAFE_INTEGER);
  editor.setMeta(job.id, { ...changes, failures, ...editor.failure(error) });
  editor.put('failures', String(editor.queue.failures + 1));
  if (failures < (job.meta.attempts ?? defaultAttempts)) return true;
  editor.move(job, 'dead');
  return false;
}

function keepResult(editor: QueueEditor, name: string, keepMs: number, fields: string): void {
  const { results } = editor.queue;
  const text = `{"until":${editor.keptUntil(keepMs)}${fields}}`;
  const maxBytes = maxResultBytesOf(editor) - text.length;
  while (results.size >= maxResults || (results.size > 0 && results.bytes > maxBytes)) {
    version3Jobs.shrinkResults(editor);
  }
  editor.put(`results/${name}`, text);
}
