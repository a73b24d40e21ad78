/**
 * Deletes finished jobs as their retention says. From application version 10, a job that exceeds the count leaves its
 * custom id behind, which keeps it from being pushed again for the rest of its time.
 *
 * All of it decides the results of commands, so it must never change.
 */
import { since } from '../../versions.js';
import type { QueueEditor } from './editor.js';
import { hasResult } from './eviction.js';
import { idExpiryOf } from './expiry.js';
import type { Job } from './job.js';
import type { FinishedState } from './layout.js';
import { keepMsOf } from './outcomes.js';
import { fieldsOf } from './records.js';
import type { ResultEntry } from './result-index.js';

const beyondCount = "its retention's maxCount was reached";

interface KeptId {
  readonly until: number;
  readonly at: number;
  readonly id: string;
  readonly outcome?: 'dead';
  readonly dropped?: string;
}

/** Deletes one expired notice, record, dead letter or kept id. Returns false if there is none. */
export function expire(editor: QueueEditor): boolean {
  const { queue, now } = editor;
  if (queue.noticeExpiry <= now) editor.evict(queue.results.notices.first()![1]);
  else if (queue.completedExpiry <= now) expireRecord(editor, queue.nextRecordToExpire!);
  else if (queue.deadExpiry <= now) expireDeadLetter(editor, queue.jobs.expirable.first()![1]);
  else if (queue.idExpiry('completed') <= now) editor.evict(queue.nextIdToExpire('completed')!);
  else if (queue.idExpiry('dead') <= now) editor.evict(queue.nextIdToExpire('dead')!);
  else return false;
  return true;
}

function expireRecord(editor: QueueEditor, entry: ResultEntry): void {
  const { name, until, at = 0, hasOwnId } = entry;
  const isIdKept = hasOwnId && keepsId(editor, 'completed', entry);
  const fields = isIdKept ? fieldsOf(editor.get(`results/${name}`), Number.POSITIVE_INFINITY) : {};
  editor.evict(entry);
  if (typeof fields.id !== 'string') return;
  keepId(editor, 'completed', name, { until, at, id: fields.id, ...(hasResult(fields) && { dropped: beyondCount }) });
}

function expireDeadLetter(editor: QueueEditor, job: Job): void {
  const { retention } = editor.queue;
  const { id, diedAt: at = retention.since } = job.meta;
  editor.erase(job);
  if (id === undefined) return;
  // Without an age of its own, the id stays as long as it would have if the job had completed.
  const until = at + (retention.completed?.maxAgeMs ?? keepMsOf(editor));
  if (keepsId(editor, 'dead', { at, until })) keepId(editor, 'dead', job.id, { until, at, id, outcome: 'dead' });
}

function keepsId(editor: QueueEditor, state: FinishedState, times: Pick<ResultEntry, 'at' | 'until'>): boolean {
  return editor.store.version >= since.idsBeyondCount && idExpiryOf(editor.queue.retention[state], times) > editor.now;
}

/** `name` begins with the job's sequence number. `ResultIndex` finds the first three fields of `kept` by their order. */
function keepId(editor: QueueEditor, state: FinishedState, name: string, kept: KeptId): void {
  editor.put(`results/${name.slice(0, 16)}-${state}`, JSON.stringify(kept));
}
