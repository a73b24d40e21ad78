/** What operators and producers do to the jobs and settings of a queue. */
import { keyAfter } from '../../store/key-range.js';
import { since } from '../../versions.js';
import { roomOf } from './claims.js';
import type { QueueEditor } from './editor.js';
import type { Job } from './job.js';
import { finishedName } from './outcomes.js';
import { type Meta, noSettings } from './records.js';
import type { Action, KvQueueResult } from './types.js';

const freshStart: Meta = {
  ...{ failures: undefined, stalls: undefined, nacks: undefined, diedAt: undefined },
  ...{ isSuspect: undefined, interruptions: undefined, behind: undefined, stops: undefined, crashes: undefined },
};

/** Makes a delayed or dead job due. Returns the number of bytes moved; undefined if the job cannot be retried. */
export function retry(editor: QueueEditor, job: Job | undefined): number | undefined {
  if (job?.state === 'delayed') return editor.makeDue(job);
  const mayRetry = job?.state === 'dead' && editor.host.rules.jobs.mayRetry(editor.queue, job);
  return mayRetry ? editor.makeDue(job, freshStart) : undefined;
}

/**
 * How many jobs `retryAll` and `removeAll` handle per step when they need several steps. The results of replicated
 * commands depend on this number, so it must never change.
 */
const jobsPerSlice = 50;

/**
 * How many of `total` jobs one bulk step handles. If all fit into one step, they are handled atomically. Otherwise
 * several steps are needed anyway, so from version 6 each is kept short to let other writes run in between.
 */
function jobsOfBulkStep(editor: QueueEditor, total: number): number {
  const { jobs } = roomOf(editor);
  return Math.min(jobs, total <= jobs || editor.store.version < since.shortBulkSteps ? total : jobsPerSlice);
}

export function retryAll(editor: QueueEditor, { after = '' }: Action<'retryAll'>): KvQueueResult {
  const { dead } = editor.queue.jobs.byState;
  const room = { ...roomOf(editor), jobs: jobsOfBulkStep(editor, dead.size) };
  let count = 0;
  let last = after;
  const next = (): Job | undefined => dead.first(keyAfter(last))?.[1];
  for (let seen = 0, bytes = 0; next() !== undefined && seen < room.jobs && bytes < room.bytes; seen++) {
    const job = next()!;
    const moved = retry(editor, job);
    if (moved === undefined) editor.meter.visit();
    else count++;
    bytes += moved ?? 0;
    last = job.id;
  }
  if (editor.store.version < since.bulkCursors) return { count, left: dead.size };
  // A client of version 3 ignores the cursor in the field `next`, and repeats this request until `left` is 0.
  return next() === undefined ? { count, left: 0 } : { count, left: count === 0 ? 0 : dead.size, next: last };
}

export function cancel(editor: QueueEditor, id: string): boolean {
  const job = editor.queue.jobs.find(id);
  if (job === undefined || job.state === 'dead') return false;
  editor.host.rules.jobs.remove(editor, job, 'cancelled');
  return true;
}

export function remove(editor: QueueEditor, id: string): boolean {
  const job = editor.queue.jobs.find(id);
  if (job !== undefined) {
    editor.host.rules.jobs.remove(editor, job, 'removed');
    return true;
  }
  // Remove a finished job's record only by a caller-chosen id, to free that id. For generated ids, programs of earlier
  // releases rely on `true` meaning that the job had not completed.
  const name = finishedName(editor.queue, id, (path) => editor.get(path));
  if (name === undefined || name === id) return false;
  editor.evict({ name });
  return true;
}

export function removeAll(editor: QueueEditor, { state }: Action<'removeAll'>): KvQueueResult {
  const { jobs, results } = editor.queue;
  const all = state === 'completed' ? results.completed : jobs.byState[state];
  const ids = state === 'completed' || state === 'dead' ? results.keptIds[state].byAge : undefined;
  const left = (): number => all.size + (ids?.size ?? 0);
  const count = jobsOfBulkStep(editor, left());
  for (let i = 0; i < count; i++) {
    if (all.size === 0) editor.delete(`results/${ids!.first()![1].name}`);
    else if (state === 'completed') editor.delete(`results/${results.completed.first()![1].name}`);
    else editor.host.rules.jobs.remove(editor, jobs.byState[state].first()![1], 'removed');
  }
  return { count, left: left() };
}

export function retain(editor: QueueEditor, step: Action<'retain'>): KvQueueResult {
  const { retention } = editor.queue;
  const { completed = retention.completed, dead = retention.dead } = step;
  const since = retention.since || Math.floor(editor.now);
  const evicted = completed ? retention.evicted : undefined;
  if (completed === null && dead === null) editor.delete('retention');
  else editor.put('retention', JSON.stringify({ completed, dead, since, evicted }));
  return { ok: true };
}

export function configure(editor: QueueEditor, step: Action<'configure'>): KvQueueResult {
  const { settings } = editor.queue;
  const { paused = settings.paused, concurrency = settings.concurrency, rate = settings.rate } = step;
  const text = JSON.stringify({ paused, concurrency, rate });
  if (text === JSON.stringify(noSettings)) editor.delete('settings');
  else editor.put('settings', text);
  if (rate === null) editor.delete('window');
  return { ok: true };
}
