/** The steps of a transaction that concern a queue. */

import { base64Of, isBytes, sizeOfText } from '../../store/value.js';
import { maxJobsPerStep } from './checks.js';
import { paidBytes, resultIndexBytes, waiterCostOf } from './cost.js';
import { backoffOf, type QueueEditor } from './editor.js';
import type { Job } from './job-index.js';
import { removalKeptMs, removalMarker, sortable } from './layout.js';
import { countInWindow } from './maintenance.js';
import type { QueueIndex } from './queue-index.js';
import { countOf, noSettings, waiterOf } from './records.js';
import type { Delivery, KvClaimedJob, KvJobState, KvPushStep, KvQueueAction, KvQueueResult } from './types.js';
import { withValue } from './values.js';

type Action<Name> = KvQueueAction & { readonly action: Name };

/* These decide the results of commands, so they must be equal in every release that has application version 3. */
const defaultBackoff = { delayMs: 1_000 };
/** A step takes no further job once their values have this size. */
const bytesPerStep = 1024 * 1024;
const maxResults = { count: 10_000, bytes: 16 * 1024 * 1024, quotaShare: 1 / 16 };

/** `value` is the stored form of the step's value, and `place` its position in the transaction. */
export function runQueueStep(
  editor: QueueEditor,
  step: KvQueueAction,
  value: string | undefined,
  place: number,
): KvQueueResult {
  switch (step.action) {
    case 'claim':
      return claim(editor, step, place);
    case 'wait':
      return wait(editor, step.waiter, step.count);
    case 'ack':
      return { ok: ack(editor, step, value) };
    case 'fail':
    case 'nack':
    case 'release':
      return { ok: giveBack(editor, step) };
    case 'extend':
      return { ok: extend(editor, step, place) };
    case 'retry':
      return { ok: retry(editor, editor.queue.jobs.get(step.id)) !== undefined };
    case 'remove':
      return { ok: remove(editor, editor.queue.jobs.get(step.id)) !== undefined };
    case 'retryAll':
      return forSome(editor, 'dead', retry);
    case 'removeAll':
      return forSome(editor, step.state, remove);
    case 'configure':
      return configure(editor, step);
  }
}

/** The job, if it has this delivery, or has none and this one has only timed out. */
export function acknowledgeable({ jobs }: QueueIndex, { id, token }: Delivery): Job | undefined {
  const job = jobs.get(id);
  if (job?.state === 'active') return job.token === token ? job : undefined;
  if (job?.state === undefined || job.claim !== 'none' || token > job.token) return undefined;
  const { ended = 0, group } = job.meta;
  // Once its group has gone on, the job's effects would be out of order.
  return token > ended && (group === undefined || jobs.headOf(group) === job) ? job : undefined;
}

function current({ jobs }: QueueIndex, { id, token }: Delivery): Job | undefined {
  const job = jobs.get(id);
  return job?.state === 'active' && job.token === token ? job : undefined;
}

export function push(editor: QueueEditor, step: KvPushStep, value: string): { id: string; duplicate: boolean } {
  const { delayMs = 0, priority, dedupeKey, group, attempts, backoff } = step;
  const twin = dedupeKey === undefined ? undefined : editor.queue.jobs.withDedupeKey(dedupeKey);
  if (twin !== undefined) return { id: twin.id, duplicate: true };
  const id = editor.newId();
  const folder = group === undefined ? 'jobs' : 'grouped';
  editor.put(`${delayMs > 0 ? 'delayed' : folder}/${id}`, value);
  const due = delayMs > 0 ? editor.dueAfter(delayMs) : undefined;
  editor.setMeta(id, { priority: priority || undefined, dedupeKey, group, attempts, backoff, ...due });
  return { id, duplicate: false };
}

/** How many jobs and bytes one step takes, so that it stays within the meter's limits, however low those are set. */
function roomOf({ host }: QueueEditor): { readonly jobs: number; readonly bytes: number } {
  const { workLimits } = host.settings;
  return {
    jobs: Math.min(maxJobsPerStep, Math.floor(workLimits.maxKeysVisited / 16)),
    bytes: Math.min(bytesPerStep, workLimits.maxBytesTouched / 2),
  };
}

function claim(editor: QueueEditor, step: Action<'claim'>, place: number): KvQueueResult {
  const { count, ttlMs } = step;
  const waiter = step.waiter ?? `${editor.moment.index}-${place}`;
  const { queue, meter } = editor;
  const room = roomOf(editor);
  countInWindow(editor, 0);
  const own = editor.get(`waiters/${waiter}`);
  // Leaves the jobs for which others were woken, but takes one, because those others may be dead.
  const share = Math.max(1, queue.available - queue.promised + (own === undefined ? 0 : waiterOf(own).woken));
  const most = Math.min(count, room.jobs, queue.available, share);
  if (most === 0) return { jobs: [], waiter, ...wait(editor, waiter, count) };
  const worker = editor.host.quota.keptOf('worker', step.worker, paidBytes.worker, most);
  const [lease, holder] = [editor.grant(ttlMs, place), JSON.stringify({ worker })];
  const jobs: KvClaimedJob[] = [];
  for (let bytes = 0; jobs.length < most && bytes < room.bytes && queue.jobs.ready.size > 0; ) {
    const { id, folder, meta, token } = queue.jobs.ready.first()![1];
    const record = editor.get(`${folder}/${id}`)!;
    const attempt = token === 0 ? 1 : countOf(editor.get(`attempts/${id}`)) + 1;
    bytes += record.bytes;
    meter.produce(record.bytes);
    editor.put(`claims/${id}`, holder, lease);
    editor.put(`attempts/${id}`, String(attempt));
    jobs.push(withValue(meta.group === undefined ? { id, attempt } : { id, attempt, group: meta.group }, record));
  }
  countInWindow(editor, jobs.length);
  return { jobs, lease, waiter, ...wait(editor, waiter, count - jobs.length) };
}

/**
 * Puts the waiter at the end of the line. Returns `woken: true` if a job is already available, so the worker can claim
 * without opening a watch.
 */
function wait(editor: QueueEditor, waiter: string, wants: number): KvQueueResult {
  const { queue } = editor;
  if (wants === 0) {
    editor.delete(`waiters/${waiter}`);
    return { woken: false };
  }
  // The quota would reject the whole command, with the jobs that it has claimed or finished. So the worker asks again.
  const hasRoom = editor.host.quota.hasRoomForWaiter(waiterCostOf(queue.jobs.keyCost, waiter));
  if (!hasRoom && editor.store.hasPendingChanges && editor.get(`waiters/${waiter}`) === undefined)
    return { woken: true };
  editor.put(`waiters/${waiter}`, `{"wants":${wants}}`);
  return { woken: queue.asleep.size === 1 && queue.available > queue.promised };
}

function ack(editor: QueueEditor, step: Action<'ack'>, value: string | undefined): boolean {
  const job = acknowledgeable(editor.queue, step);
  if (job === undefined) return false;
  editor.erase(job);
  if (step.keepMs === undefined) return true;
  const field = resultField(value);
  const bytes = editor.queue.jobs.keyCost + resultIndexBytes + sizeOfText(`{"until":${sortable(0)}${field}}`);
  const hasRoom = value === undefined || editor.host.quota.hasRoomForResult(value, bytes);
  const dropped = hasRoom ? step.dropped : 'the map was at its quota';
  keepResult(editor, job.id, step.keepMs, dropped === undefined ? field : `,"dropped":${JSON.stringify(dropped)}`);
  return true;
}

function resultField(value: string | undefined): string {
  if (value === undefined) return '';
  return isBytes(value) ? `,"bytes":"${base64Of(value)}"` : `,"value":${value}`;
}

function keepResult(editor: QueueEditor, name: string, keepMs: number, fields: string): void {
  const { queue, store, moment } = editor;
  // Results expire together, so that a few wake-ups delete them all.
  const stepMs = Math.ceil(keepMs / 8);
  const text = `{"until":${Math.ceil((store.clock.startDelay(moment.clusterTime) + keepMs) / stepMs) * stepMs}${fields}}`;
  const maxBytes = Math.min(maxResults.bytes, editor.host.settings.quotaBytes * maxResults.quotaShare) - text.length;
  while (queue.results.size >= maxResults.count || (queue.results.size > 0 && queue.resultBytes > maxBytes)) {
    // Not metered, since an acknowledgement must not fail for it. Each result is deleted once.
    store.delete(`${queue.prefix}results/${queue.results.first()![1].name}`, moment.index);
  }
  editor.put(`results/${name}`, text);
}

function giveBack(editor: QueueEditor, step: Action<'fail' | 'nack' | 'release'>): boolean {
  const job = current(editor.queue, step);
  if (job === undefined) return false;
  const { action, token: ended, error, delayMs } = step;
  const { attempts, backoff = action === 'fail' ? defaultBackoff : undefined } = job.meta;
  editor.unclaim(job);
  if (action === 'release' || (action === 'nack' && attempts === undefined)) {
    const note = error === undefined ? undefined : editor.host.quota.keptOf('note', error, paidBytes.error, 2);
    editor.setMeta(job.id, note === undefined ? { ended } : { ended, error: note });
  } else if (!editor.countFailure(job, error ?? 'its worker gave the job back', { ended })) return true;
  editor.delay(job, delayMs ?? (backoff === undefined || action === 'release' ? 0 : backoffOf(job, backoff)));
  return true;
}

function extend(editor: QueueEditor, step: Action<'extend'>, place: number): boolean {
  if (current(editor.queue, step) === undefined) return false;
  const path = `claims/${step.id}`;
  const { text, bytes } = editor.get(path)!;
  editor.meter.touch(bytes);
  editor.put(path, text, editor.grant(step.ttlMs, place));
  return true;
}

/** Returns the bytes that it has moved; undefined if the job is neither dead nor delayed. */
function retry(editor: QueueEditor, job: Job | undefined): number | undefined {
  if (job?.state === 'delayed') return editor.makeDue(job);
  return job?.state === 'dead' ? editor.makeDue(job, { failures: undefined }) : undefined;
}

/** The marker tells a caller that waits for a job that it did not vanish by an acknowledgement. */
function remove(editor: QueueEditor, job: Job | undefined): number | undefined {
  if (job?.state === undefined) return undefined;
  editor.erase(job);
  const isMarked = editor.get(`results/${removalMarker}`)?.version === editor.moment.index;
  if (!isMarked) keepResult(editor, removalMarker, removalKeptMs, '');
  return 0;
}

function forSome(editor: QueueEditor, state: KvJobState, change: typeof retry): KvQueueResult {
  const [jobs, room] = [editor.queue.jobs.byState[state], roomOf(editor)];
  let count = 0;
  for (let bytes = 0; jobs.size > 0 && count < room.jobs && bytes < room.bytes; count++) {
    bytes += change(editor, jobs.first()![1]) ?? 0;
  }
  return { count, left: jobs.size };
}

function configure(editor: QueueEditor, step: Action<'configure'>): KvQueueResult {
  const { settings } = editor.queue;
  const { paused = settings.paused, concurrency = settings.concurrency, rate = settings.rate } = step;
  const text = JSON.stringify({ paused, concurrency, rate });
  if (text === JSON.stringify(noSettings)) editor.delete('settings');
  else editor.put('settings', text);
  if (rate === null) editor.delete('window');
  return { ok: true };
}
